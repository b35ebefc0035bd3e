import { Resolver } from 'node:dns/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { type PodList, resources } from '@wherry/api';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { holds } from '../../harness/eventually.ts';
import { Experiment } from './experiment.ts';
import { namespace } from './load/workload.ts';
import { faultTargets } from './plan/fault.ts';
import { sequentialPlan } from './plan/plan.ts';
import { GRACE_MS, stopAndResume } from './stopping.ts';

/** Slightly longer than the fast profile's leases, which is enough for a paused leader to be replaced. */
const PAUSE_MS = 7_000;
const KILL_MS = 1_000;
/** How long a stopped daemon stays down: long enough to affect requests. */
const AWAY_MS = 1_000;
/** How long a stopping API server serves its open watches. */
const OPEN_WATCHES_MS = 60_000;

const experiment = new Experiment({
  profile: 'fast',
  log: (text) => process.stdout.write(`faults: ${text}\n`),
});

/** The nodes and containers of all pods. Control plane faults must not change them. */
async function placement(): Promise<Readonly<Record<string, string>>> {
  const { items } = await experiment.cluster.get<PodList>(['pods', '-n', namespace]);
  return Object.fromEntries(
    items.map(({ metadata, spec, status }) => {
      const containers = (status?.containerStatuses ?? []).map(({ containerID }) => containerID);
      return [`${metadata?.name} ${metadata?.uid}`, `${spec?.nodeName} ${containers.join()}`];
    }),
  );
}

describe('a cluster under load: three stores, two of each server, three nodes with real containers', () => {
  beforeAll(() => experiment.setUp());
  afterAll(() => experiment.tearDown());

  it.each(sequentialPlan({ targets: faultTargets, killMs: KILL_MS, pauseMs: PAUSE_MS }))(
    'gets over it: $action $target',
    async (fault) => {
      const { victim, convergedMs } = await experiment.runOne(fault);
      expect(victim).toBeDefined();
      expect(convergedMs).toBeLessThan(60_000);
    },
  );

  it('without a quorum, writes and reads fail with a reason, and everything else keeps running', async () => {
    const { daemons, supervisor, admin } = experiment;
    const before = await placement();
    const [leader] = await daemons.leaders('store');
    const others = daemons.all().filter(({ kind, name }) => kind === 'store' && name !== leader?.name);
    const dead = [leader, others[0]].flatMap((daemon) => (daemon === undefined ? [] : [daemon]));
    expect(dead).toHaveLength(2);
    const lostBefore = experiment.requests.lost.length;
    const answeredBefore = experiment.requests.answered;
    for (const { name, pid } of dead) {
      supervisor.hold(name);
      process.kill(pid, 'SIGKILL');
    }
    try {
      // A request that is sent before the kills are noticed fails with its connection instead.
      await expect.poll(() => daemons.isWell(others[1].name)).toBe(false);
      const name = 'without-quorum';
      const refusal = /no leader|no endpoint is reachable|request timed out|did not complete within|leader changed/;
      await expect(admin.create(resources.configmaps, { metadata: { name } }, { namespace })).rejects.toThrow(refusal);
      // After 30 s without a leader the watch cache gives up, and refuses lists itself.
      const listRefusal = new RegExp(`${refusal.source}|storage is \\(re\\)initializing`);
      await expect(admin.list(resources.nodes)).rejects.toThrow(listRefusal);
      await holds(() => expect(experiment.requests.lost.length).toBe(lostBefore), 5_000);
      expect(experiment.requests.answered).toBeGreaterThan(answeredBefore + 100);
    } finally {
      for (const daemon of dead) {
        supervisor.release(daemon.name);
      }
    }
    await experiment.convergence(Date.now());
    // No pod could be moved during the outage, and there was no reason to move one afterwards.
    expect(await placement()).toEqual(before);
  });

  describe("with upstream's grace period for nodes", () => {
    // On a busy machine a restart of the balancer or a kubelet outlasts the fast profile's four seconds, after which
    // pods are rightly evicted.
    beforeAll(async () => {
      const managers = ['controller-manager-1', 'controller-manager-2'];
      for (const name of managers) {
        experiment.supervisor.hold(name);
      }
      await experiment.cluster.wherryOk(['up', '--kube-controller-manager-arg=node-monitor-grace-period=50s']);
      for (const name of managers) {
        experiment.supervisor.release(name);
      }
      await experiment.convergence(Date.now());
    });

    it.each([
      'store-1',
      'apiserver-1',
      'balancer',
      'scheduler-1',
      'controller-manager-1',
      'dns',
      'kubelet-node-1',
      'proxy-node-1',
    ])('SIGTERM ends %s in time, with exit code 0 and last words; it resumes where it was', async (name) => {
      const before = await placement();
      const lostBefore = experiment.requests.lost.length;
      const { exitCode, tookMs, said } = await stopAndResume(experiment, name, () => sleep(AWAY_MS));
      expect(exitCode).toBe(0);
      expect(tookMs).toBeLessThan(GRACE_MS + (name === 'apiserver-1' ? OPEN_WATCHES_MS : 0));
      expect(said.find(({ msg }) => msg === 'stopping')).toMatchObject({ reason: 'SIGTERM', code: 0 });
      expect(said.at(-1)).toMatchObject({ msg: 'stopped', code: 0 });
      await experiment.convergence(Date.now());
      expect(await placement()).toEqual(before);
      // A proxy's rules stay in the kernel.
      expect(experiment.requests.lost.length).toBe(lostBefore);
      if (name === 'dns') {
        expect(await addressOfService()).toEqual([experiment.serviceAddress]);
      }
    });
  });

  it('has lost no acknowledged write and no request, and nothing ran twice', async () => {
    const problems = await experiment.verdict();
    process.stdout.write(`${experiment.summary()}\n`);
    expect(problems).toEqual([]);
    expect(experiment.requests.answered).toBeGreaterThan(1_000);
    expect(experiment.writer.acknowledged).toBeGreaterThan(1_000);
  });
});

function addressOfService(): Promise<readonly string[]> {
  const resolver = new Resolver();
  resolver.setServers([...experiment.daemons.named('dns').addresses]);
  return resolver.resolve4(`web.${namespace}.svc.cluster.local`);
}
