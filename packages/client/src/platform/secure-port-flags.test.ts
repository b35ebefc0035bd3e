import { parseFlags } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { checkHttp2Suites, checkSecurePortFlags, securePortFlags } from './secure-port-flags.ts';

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

it('requires the cipher suite of HTTP/2, unless TLS 1.2 is off', () => {
  const suites = '--tls-cipher-suites=TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384';
  const checkWith = (flag: string) => () => checkHttp2Suites(parseFlags(securePortFlags, [suites, flag]));
  expect(checkWith('--tls-min-version=VersionTLS12')).toThrow('missing an HTTP/2-required AES_128_GCM_SHA256 cipher');
  expect(checkWith('--tls-min-version=VersionTLS13')).not.toThrow();
});
