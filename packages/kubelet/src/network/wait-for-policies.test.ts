import { silentLogger, VirtualClock } from '@wherry/daemon';
import { beforeEach, expect, it } from 'vitest';
import type { NetworkPlugin } from './network-plugin.ts';
import { podRange } from './plan/ipam.ts';
import { waitForPolicies } from './wait-for-policies.ts';

const ranges = [podRange('10.244.1.0/24') ?? expect.unreachable()];
const sandbox = (id: string) => ({ id, pid: 1, ips: ['10.244.1.2'] });

let clock: VirtualClock;
let tables: string;
let attached: string[];
let isInstalled: boolean;
let looks: number;
let networkPlugin: NetworkPlugin;

beforeEach(() => {
  clock = new VirtualClock();
  tables = 'table ip wherry-node\n';
  attached = [];
  looks = 0;
  isInstalled = true;
  const kernel: NetworkPlugin = {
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
  networkPlugin = waitForPolicies(kernel, { run, waitMs: 30_000, clock, logger: silentLogger });
});

it('delays the first pods until kube-proxy enforces policies, and checks only once', async () => {
  const first = [networkPlugin.attach(sandbox('a'), ranges), networkPlugin.attach(sandbox('b'), ranges)];
  await clock.advance(1_000);
  expect(attached).toEqual([]);
  tables += 'table ip wherry-policy\n';
  await clock.advance(200);
  await Promise.all(first);
  const before = looks;
  await networkPlugin.attach(sandbox('c'), ranges);
  expect([attached, looks]).toEqual([['a', 'b', 'c'], before]);
});

it('does not wait where there is no nft: the table would never come', async () => {
  isInstalled = false;
  await networkPlugin.attach(sandbox('a'), ranges);
  expect(attached).toEqual(['a']);
});

it('starts pods anyway after the timeout', async () => {
  const first = networkPlugin.attach(sandbox('a'), ranges);
  await clock.advance(29_000);
  expect(attached).toEqual([]);
  await clock.advance(1_200);
  await first;
  expect(attached).toEqual(['a']);
});
