import { parseFlags } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { flags } from './flags.ts';
import { checkTlsFlags } from './tls-flags.ts';

const check = (...args) => checkTlsFlags(parseFlags(flags, ['--data-dir=d', ...args]));

test('an http:// URL does not do away with certificates', () => {
  expect(() => check('--listen-client-urls=http://127.0.0.1:1')).toThrow('--trusted-ca-file is required');
  expect(() => check('--initial-cluster=a=http://a:1')).toThrow('the store supports only https');
});

test.each(['http://127.0.0.1:1', 'http://[::1]:1', 'http://localhost:1'])('--unsafe-no-tls serves %s', (url) => {
  expect(() => check('--unsafe-no-tls', `--listen-client-urls=${url}`)).not.toThrow();
});

test.each([
  ['--listen-client-urls=http://0.0.0.0:1', 'Cannot listen on http://0.0.0.0:1'],
  ['--listen-client-urls=http://127.0.0.1.example:1', 'Cannot listen on'],
  ['--listen-client-urls=https://127.0.0.1:1', 'Cannot listen on'],
  ['--trusted-ca-file=ca.crt', 'Cannot use --trusted-ca-file with --unsafe-no-tls'],
  ['--initial-cluster=a=https://a:1', 'Cannot use --initial-cluster with --unsafe-no-tls'],
])('--unsafe-no-tls refuses %s', (flag, message) => {
  expect(() => check('--unsafe-no-tls', '--listen-client-urls=http://127.0.0.1:1', flag)).toThrow(message);
});
