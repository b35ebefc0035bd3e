import { parseFlags } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { checkSecurePortFlags, securePortFlags } from './secure-port-flags.ts';

const check = (flag: string) =>
  checkSecurePortFlags({ ...parseFlags(securePortFlags, [flag]), 'bind-address': [], 'secure-port': 0 });

// The official scheduler exits with each of these.
it.each([
  ['--requestheader-allowed-names=,', 'empty value in "requestheader-allowed-names"'],
  ['--requestheader-username-headers= ', 'empty value in "requestheader-username-headers"'],
  ['--requestheader-group-headers=a,,b', 'empty value in "requestheader-group-headers"'],
  ['--requestheader-uid-headers=a', 'without specifying the standard X-Remote-Uid header'],
  ['--tls-cipher-suites=,', "Cipher suite  not supported or doesn't exist"],
  ['--tls-private-key-file=a.key', 'must be given together'],
  ['--authorization-always-allow-paths=/a*/b', 'only trailing * allowed'],
])('refuses %s', (flag, message) => {
  expect(() => check(flag)).toThrow(message);
});

it('takes an empty list, as upstream does', () => {
  expect(check('--requestheader-allowed-names=')).toEqual([]);
});
