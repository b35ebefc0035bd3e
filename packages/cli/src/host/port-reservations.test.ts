import { execFileSync } from 'node:child_process';
import { systemRandom } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { choosePorts } from '../specs/ports.ts';
import { reservePort } from './port-reservations.ts';

function reservedByAnother(port: number) {
  const module = JSON.stringify(new URL('port-reservations.ts', import.meta.url));
  const script = `console.log(await (await import(${module})).reservePort(${port}))`;
  return JSON.parse(execFileSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' }));
}

test('a chosen port is reserved against other processes before anything listens on it', async () => {
  const { apiserver } = await choosePorts({
    ...{ stores: 1, schedulers: 1, controllerManagers: 1, dns: 1, hollowNodes: 0 },
    held: new Set(),
    isDefault: false,
    random: systemRandom,
  });
  expect(reservedByAnother(apiserver)).toBe(false);
  expect(await reservePort(apiserver)).toBe(true);
  expect(reservedByAnother(6443)).toBe(true);
});
