import { expect, it } from 'vitest';
import { SecretWarnings } from './secret-warnings.ts';

it('warns of an unusable Secret once, and again if it is lost later', () => {
  const messages: string[] = [];
  const usable = new Set(['ns/good']);
  const recorder = { event: (_ingress, _type, _reason, message) => messages.push(message.split(' ')[1]) };
  const warnings = new SecretWarnings(recorder, (secret) => usable.has(secret));
  const tls = [{ secretName: 'good' }, { secretName: 'later' }, { secretName: 'later' }, {}];
  const check = () => warnings.check([{ metadata: { namespace: 'ns', uid: '1' }, spec: { tls } }]);
  check();
  check();
  usable.add('ns/later');
  check();
  expect(messages).toEqual(['ns/later']);
  usable.delete('ns/later');
  check();
  expect(messages).toEqual(['ns/later', 'ns/later']);
});
