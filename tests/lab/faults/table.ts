// Every kind of fault of a daemon, with the sign by which a client or an operator sees that it holds.
import { resources } from '@wherry/api';
import { ApiClient, type Transport, withTimeout } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { expect } from 'vitest';

/** A simulated cluster or one of processes, with three store members, one node and two hollow nodes. */
export interface Stage {
  readonly clock: Clock;
  /** The administrator's. */
  readonly transport: Transport;
  wherry(words: readonly string[]): Promise<{ readonly code: number; readonly output: string }>;
  /** `process` differs after each start. */
  daemon(name: string): { readonly state: string; readonly process: unknown };
  /** Ends the process as a fatal error would. */
  crash(name: string): void;
  isLimited(name: string, resource: 'cpu' | 'memory'): boolean;
}

export interface Probe {
  readonly stage: Stage;
  /** The fault's hits now, and before the restart. */
  hits(): Promise<number>;
  readonly hitsBefore: number;
}

export interface Row {
  /** The words after `fault add`. */
  readonly fault: string;
  /** The daemon that is restarted. */
  readonly daemon: string;
  /** Set if the fault keeps the daemon in this state. */
  readonly state?: 'gone' | 'paused';
  /** @throws unless the fault has its effect; it may be tried again */
  readonly holds?: (probe: Probe) => Promise<void>;
  readonly needs?: 'simulation' | 'cgroups';
}

const DELAY_MS = 300;
const SILENCE_MS = 1_500;
const namespace = 'default';
let count = 0;

function clientOf({ transport }: Stage, agent = 'table'): ApiClient {
  return new ApiClient({
    request: (request) => transport.request({ ...request, headers: { ...request.headers, 'user-agent': agent } }),
    close: async () => undefined,
  });
}

export function write(stage: Stage, agent?: string) {
  const object = { metadata: { name: `made-${count++}`, namespace } };
  return withTimeout(stage.clock, 10_000, (signal) =>
    clientOf(stage, agent).create(resources.configmaps, object, { signal }),
  );
}

const isSlow =
  (agent?: string) =>
  async ({ stage }: Probe) => {
    const startMs = stage.clock.monotonicMs();
    await write(stage, agent);
    expect(stage.clock.monotonicMs() - startMs).toBeGreaterThanOrEqual(DELAY_MS);
  };

const isRefused =
  (agent: string, message: string) =>
  ({ stage }: Probe) =>
    expect(write(stage, agent)).rejects.toThrow(message);

/** What a watch from the start shows first. There are ConfigMaps, so without a fault that is an event. */
async function watchOutcome(stage: Stage, agent: string): Promise<string> {
  await write(stage);
  return withTimeout(stage.clock, SILENCE_MS, async (signal) => {
    try {
      for await (const _ of clientOf(stage, agent).watch(resources.configmaps, { namespace, signal })) {
        return 'event';
      }
    } catch (error) {
      if (!signal.aborted) {
        throw error;
      }
    }
    return signal.aborted ? 'silence' : 'end';
  });
}

/** The new process hits something. */
async function hitsAgain({ stage, hits }: Probe): Promise<void> {
  const before = await hits();
  await write(stage);
  await stage.clock.sleep(SILENCE_MS);
  expect(await hits()).toBeGreaterThan(before);
}

const isSilent = (agent: string) => async (probe: Probe) => {
  const before = await probe.hits();
  expect(await watchOutcome(probe.stage, agent)).toBe('silence');
  expect(await probe.hits()).toBeGreaterThan(before);
};

/** A member dies at its first hit, so any further one is that of a new process. */
const diesAgain = async ({ hits, hitsBefore }: Probe) => expect(await hits()).toBeGreaterThan(hitsBefore);

const limited = (resource: 'cpu' | 'memory', option: string): Row => ({
  fault: `limit-${resource} apiserver ${option}`,
  daemon: 'apiserver-1',
  needs: 'cgroups',
  holds: async ({ stage }) => expect(stage.isLimited('apiserver-1', resource)).toBe(true),
});

const onServer = (fault: string, holds: Row['holds']): Row => ({ fault, daemon: 'apiserver-1', holds });

/** The faults of one round are in force together, so that they share the restarts. Each leaves the cluster its API. */
export const rounds: readonly (readonly Row[])[] = [
  [
    onServer('clock apiserver --skew 1m', async ({ stage }) => {
      const createdMs = Date.parse((await write(stage)).metadata?.creationTimestamp ?? '');
      expect(createdMs - stage.clock.now()).toBeGreaterThan(45_000);
    }),
    onServer('corrupt-field apiserver --field configmaps/default/right:data.a=damaged', async ({ stage }) => {
      const object = { metadata: { name: 'right' }, data: { a: `right-${count++}` } };
      const options = { namespace, fieldManager: 'table', force: true };
      expect((await clientOf(stage).apply(resources.configmaps, object, options)).data).toEqual({ a: 'damaged' });
    }),
    onServer('lag-watch agent/lagging --delay 1m', isSilent('lagging')),
    onServer('stall-watch agent/stalled --expire', isSilent('stalled')),
    onServer('lose-response agent/unanswered', isRefused('unanswered', 'has lost the response')),
    onServer('refuse-requests agent/refused', isRefused('refused', 'refuses this request')),
    onServer(`delay-requests agent/delayed --delay ${DELAY_MS}ms`, isSlow('delayed')),
    // The counts go on: no new process refuses a second request, or allows a second write.
    onServer('refuse-requests agent/once --times 1', async ({ stage, hits }) => {
      await write(stage, 'once');
      expect(await hits()).toBe(1);
    }),
    onServer('cut-off agent/cut --after 1', async ({ stage }) => {
      await expect(write(stage, 'cut')).rejects.toThrow('has cut this client off');
      const { items } = await clientOf(stage).list(resources.configmaps, { namespace });
      expect(items.filter(({ metadata }) => metadata?.managedFields?.[0]?.manager === 'cut').length).toBeLessThan(2);
    }),
    { fault: 'partition scheduler apiserver', daemon: 'scheduler-1', holds: hitsAgain },
    { fault: 'failing-disk store-3', daemon: 'store-3', holds: diesAgain },
    { fault: 'pause controller-manager', daemon: 'controller-manager-1', state: 'paused' },
    { fault: 'kill-node node-1', daemon: 'kubelet-node-1', state: 'gone' },
  ],
  [
    onServer('stale-cache apiserver --delay 100ms', hitsAgain),
    onServer(`delay apiserver store --delay ${DELAY_MS}ms --one-way`, isSlow()),
    { fault: 'packet-loss scheduler apiserver --percent 100', daemon: 'scheduler-1', holds: hitsAgain },
    { fault: 'torn-write store-3', daemon: 'store-3', holds: diesAgain },
    { fault: 'kill controller-manager', daemon: 'controller-manager-1', state: 'gone' },
    {
      fault: 'disconnect-node hollow-node-1',
      daemon: 'hollow-nodes',
      async holds({ stage }) {
        const renewals = async () => {
          const { items } = await clientOf(stage).list(resources.leases, { namespace: 'kube-node-lease' });
          return ['hollow-node-1', 'hollow-node-2'].map(
            (node) => items.find(({ metadata }) => metadata?.name === node)?.spec?.renewTime,
          );
        };
        const before = await renewals();
        await stage.clock.sleep(11_000);
        expect((await renewals()).map((time, index) => time === before[index])).toEqual([true, false]);
      },
    },
  ],
  [
    onServer('drop-watches apiserver', async ({ stage, hits }) => {
      const before = await hits();
      const { metadata } = await write(stage);
      const options = { namespace, resourceVersion: metadata?.resourceVersion ?? '' };
      await withTimeout(stage.clock, 10_000, (signal) =>
        Array.fromAsync(clientOf(stage).watch(resources.configmaps, { ...options, signal })),
      );
      expect(await hits()).toBeGreaterThan(before);
    }),
    limited('cpu', '--percent 100'),
    limited('memory', '--memory 2Gi'),
    { fault: 'slow-disk store-1 --delay 20ms', daemon: 'store-1', holds: hitsAgain },
    { fault: 'change-address store-3', daemon: 'store-3', state: 'gone' },
    { fault: 'power-loss scheduler', daemon: 'scheduler-1', state: 'gone', needs: 'simulation' },
  ],
  [
    // Nothing fills the log here, so the sign is that each process takes the fault.
    { fault: 'full-disk store-3', daemon: 'store-3' },
    // It must be last, since the member stays damaged. A second flip could repair the first.
    { fault: 'corrupt-disk store-3', daemon: 'store-3', holds: async ({ hits }) => expect(await hits()).toBe(1) },
  ],
];
