import { execFileSync } from 'node:child_process';
import { systemRandom } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { choosePorts } from '../specs/ports.ts';
import { reserveSubnet } from '../state/ranges/subnet.ts';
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
});

test("a default port and the user's own are reserved too", async () => {
  const { stores } = await choosePorts({
    ...{ stores: 1, schedulers: 1, controllerManagers: 1, dns: 1, hollowNodes: 0, apiserver: 17_441 },
    held: new Set(),
    isDefault: true,
    random: systemRandom,
  });
  expect([17_441, stores[0].client].map((port) => reservedByAnother(port))).toEqual([false, false]);
});

test('another process does not get the subnet that this one has chosen', async () => {
  const taken = ['172.30.0.0/16'];
  const own = await reserveSubnet(taken);
  const module = JSON.stringify(new URL('../state/ranges/subnet.ts', import.meta.url));
  const script = `console.log((await (await import(${module})).reserveSubnet(${JSON.stringify(taken)})).cidr)`;
  const other = execFileSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' }).trim();
  expect(other).toMatch(/^10\.90\.\d+\.0\/24$/);
  expect(other).not.toBe(own.cidr);
});
