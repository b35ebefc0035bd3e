import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { prepareNodeCgroups } from './node-cgroups.ts';

const virtualNode = { cluster: 'lab', node: 'node-1' };
/** What upstream's kubepods has; tests/oracles/kubelet compares it with the official kubelet's. */
const machineShares = String(1024 * cpus().length);

/** Plain files stand in for those of cgroup v1. */
async function prepare(options, unwritable) {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-groups-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const mounts = ['cpu', 'memory'].map((name) => ({ controllers: [name], root: '/', path: join(folder, name) }));
  for (const { path } of mounts) {
    mkdirSync(path);
  }
  if (unwritable !== undefined) {
    mkdirSync(join(folder, unwritable), { recursive: true });
  }
  const logger = { warn: vi.fn() };
  const calls = [];
  const run = async (_, args) => String(calls.push(args.join(' ')));
  const node = { cpuShares: 512, cpuQuotaMicros: 0, memoryBytes: 0 };
  await prepareNodeCgroups({ mounts, podPidsMax: 0, node, isSystemd: false, ancestors: [], run, logger, ...options });
  const sharesOf = (cgroup) => {
    const file = join(folder, 'cpu', cgroup, 'cpu.shares');
    return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
  };
  return { sharesOf, calls, logger };
}

it.runIf(process.platform === 'linux').each([
  [[], 'wherry'],
  [['engine', 'own'], 'engine/own/wherry'],
])('gives the parent of all virtual nodes below %j the CPU shares of the machine', async (ancestors, parent) => {
  const { sharesOf } = await prepare({ virtualNode, ancestors });
  expect([sharesOf(parent), sharesOf(`${parent}/lab/node-1/kubepods`)]).toEqual([machineShares, '512']);
});

it.runIf(process.platform === 'linux')('tells systemd of those shares, which would otherwise reset them', async () => {
  const { sharesOf, calls } = await prepare({ virtualNode, isSystemd: true });
  expect(sharesOf('wherry.slice')).toBe(machineShares);
  expect(calls.at(-1)).toContain(`SetUnitProperties sba(sv) wherry.slice true 1 CPUShares t ${machineShares}`);
});

it.runIf(process.platform === 'linux')('makes only kubepods for a node that is the machine', async () => {
  const { sharesOf } = await prepare({ virtualNode: undefined });
  expect([sharesOf('kubepods'), sharesOf('wherry')]).toEqual(['512', undefined]);
});

it.runIf(process.platform === 'linux')('only warns if the shares of that parent cannot be written', async () => {
  const { sharesOf, logger } = await prepare({ virtualNode }, 'cpu/wherry/cpu.shares');
  expect(sharesOf('wherry/lab/node-1/kubepods')).toBe('512');
  expect(logger.warn).toHaveBeenCalledOnce();
});
