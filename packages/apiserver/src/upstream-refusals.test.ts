// The messages are those of kube-apiserver 1.34.3.
import { expect, test } from 'vitest';
import { checkAsUpstream, checkPublishedValues } from './upstream-refusals.ts';

const valid: Readonly<Record<string, string>> = {
  'etcd-servers': 'a:2379',
  'service-account-issuer': 'a',
  'service-account-key-file': 'a',
  'service-account-signing-key-file': 'a',
};
const check = (flag: string, text: string) => () => checkAsUpstream((name) => (name === flag ? text : valid[name]));

test.each([
  ['advertise-address', 'cp', 'failed to parse IP: "cp"'],
  ['storage-media-type', 'json', '--storage-media-type "json" invalid, allowed values: application/json, '],
  ['secure-port', '0', 'It cannot be turned off with 0'],
  ['service-account-issuer', '', 'service-account-issuer is a required flag'],
  ['service-account-max-token-expiration', '1m', 'must be between 1 hour and 2^32 seconds'],
  ['runtime-config', 'foo/v1=true', 'unknown api groups foo'],
  ['runtime-config', 'batch/v2alpha1=true', 'group version batch/v2alpha1 that has not been registered'],
])('a stand-in refuses --%s=%s', (flag, text, message) => {
  expect(check(flag, text)).toThrow(message);
});

test('a stand-in takes versions that are known but not served', () => {
  expect(check('runtime-config', 'api/all=true,v1=true,batch/v1beta1=true')).not.toThrow();
});

test.each([
  [['maxage=1'], undefined, '--strict-transport-security-directives invalid'],
  [['max-age=1', ''], undefined, 'empty value in strict-transport-security-directives'],
  [['max-age=1', 'preload'], 'http://a', 'service-account-jwks-uri requires https scheme'],
])('refuses the directives %j with the JWKS address %s', (directives, uri, message) => {
  const flags = { 'strict-transport-security-directives': directives, 'service-account-jwks-uri': uri };
  expect(() => checkPublishedValues(flags)).toThrow(message);
});
