import { silentLogger, VirtualClock } from '@wherry/daemon';
import { beforeEach, expect, it } from 'vitest';
import type { Wiring } from './network-plugin.ts';
import { podRange } from './plan/ipam.ts';
import { policiesFirst } from './wait-for-policies.ts';

const ranges = [podRange('10.244.1.0/24') ?? expect.unreachable()];
const sandbox = (id: string) => ({ id, pid: 1, ips: ['10.244.1.2'] });

let clock: VirtualClock;
let tables: string;
let attached: string[];
let isInstalled: boolean;
let looks: number;
let wiring: Wiring;

beforeEach(() => {
  clock = new VirtualClock();
  tables = 'table ip wherry-node\n';
  attached = [];
  looks = 0;
  isInstalled = true;
  const kernel: Wiring = {
    prepare: async () => {},
    attach: async ({ id }) => void attached.push(id),
    reattach: async () => {},
    detach: async () => {},
    setRoutes: async () => {},
    setRules: async () => {},
  };
  const run = async () => {
    looks++;
    return { code: isInstalled ? 0 : 127, stdout: tables, stderr: '' };
  };
  wiring = policiesFirst(kernel, { run, waitMs: 30_000, clock, logger: silentLogger });
});

it('holds the first pods back until kube-proxy knows the policies, and never asks again', async () => {
  const first = [wiring.attach(sandbox('a'), ranges), wiring.attach(sandbox('b'), ranges)];
  await clock.advance(1_000);
  expect(attached).toEqual([]);
  tables += 'table ip wherry-policy\n';
  await clock.advance(200);
  await Promise.all(first);
  const before = looks;
  await wiring.attach(sandbox('c'), ranges);
  expect([attached, looks]).toEqual([['a', 'b', 'c'], before]);
});

it('does not wait where there is no nft: the table would never come', async () => {
  isInstalled = false;
  await wiring.attach(sandbox('a'), ranges);
  expect(attached).toEqual(['a']);
});

it('starts pods all the same when nobody can say what to enforce', async () => {
  const first = wiring.attach(sandbox('a'), ranges);
  await clock.advance(29_000);
  expect(attached).toEqual([]);
  await clock.advance(1_200);
  await first;
  expect(attached).toEqual(['a']);
});
