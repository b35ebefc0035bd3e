import { expect, it } from 'vitest';
import { configMap, parseEnvFile } from './data.ts';

it('reads an env file from Windows, keeps what follows "=", and takes a bare name from the environment', () => {
  const content = Buffer.from('\ufeffA=1\r\n# comment\r\n  B="two" \r\nSHELL\r\nUNSET');
  expect(parseEnvFile(content, { SHELL: 'sh' })).toEqual([
    ['A', '1'],
    ['B', '"two" '],
    ['SHELL', 'sh'],
    ['UNSET', ''],
  ]);
});

it('appends the hash that kubectl appends', () => {
  expect(configMap('c', { fromLiteral: ['a=<1>'], appendHash: true, commandContext: {} }).metadata.name).toBe(
    'c-6k846h9k62',
  );
});
