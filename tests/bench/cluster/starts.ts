import Docker from 'dockerode';
import { interleave, type Row } from '../figures.ts';
import { bareContainers } from './bare.ts';
import { loadSleeper, sleeper } from './images.ts';
import { benchCluster, withCluster } from './session.ts';
import type { Swarm } from './swarm.ts';
import { createAndWatch, deleteAndWatch } from './workload.ts';

const REPEATS = 5;
const MANY = 30;

/** The engine of Wherry's nodes. */
const engine = new Docker();

/** Creates and deletes Deployments of 1 and 30 replicas, compared with Swarm and with plain Docker. */
export async function deployments(swarm: Swarm): Promise<readonly Row[]> {
  await swarm.init();
  await loadSleeper(engine);
  try {
    return await withCluster(benchCluster('rows', { flags: ['--runtime', 'docker'] }), async ({ client }) => {
      const gone = { ours: [] as number[], theirs: [] as number[] };
      const both = async (replicas: number) => {
        const name = `sleep-${replicas}`;
        const service = { name, replicas, ...sleeper };
        const ours = async (): Promise<number> => {
          const tookMs = await createAndWatch(client, service);
          const goneMs = await deleteAndWatch(client, name);
          if (replicas === MANY) gone.ours.push(goneMs);
          return tookMs;
        };
        const theirs = async (): Promise<number> => {
          const tookMs = await swarm.create(service);
          const goneMs = await swarm.remove(name);
          if (replicas === MANY) gone.theirs.push(goneMs);
          return tookMs;
        };
        return interleave(REPEATS, `Deployment of ${replicas}, ms`, ours, theirs);
      };
      const one = await both(1);
      const many = await both(MANY);
      const bare = await interleave(
        REPEATS,
        'bare containers 1 and 30, ms',
        () => bareContainers(swarm.docker, 1),
        () => bareContainers(swarm.docker, MANY),
      );
      return [
        {
          number: '3',
          what: 'Deployment of 1 → Running',
          unit: 'ms',
          ours: one.ours,
          peer: { name: 'Swarm', series: one.theirs },
          goal: '≤ 0.5 ×',
        },
        {
          number: '3',
          what: 'the same',
          unit: 'ms',
          ours: one.ours,
          peer: { name: 'bare', series: bare.ours },
          goal: '≤ 40 ms more',
        },
        {
          number: '4',
          what: `Deployment of ${MANY} → all Running`,
          unit: 'ms',
          ours: many.ours,
          peer: { name: 'Swarm', series: many.theirs },
          goal: '≤ 0.8 ×',
        },
        {
          number: '4',
          what: 'the same',
          unit: 'ms',
          ours: many.ours,
          peer: { name: 'bare', series: bare.theirs },
          goal: '',
        },
        {
          number: '5',
          what: `Deployment of ${MANY} deleted → all gone`,
          unit: 'ms',
          ours: gone.ours,
          peer: { name: 'Swarm', series: gone.theirs },
          goal: '≤ 0.4 ×',
        },
      ];
    });
  } finally {
    await swarm.leave();
  }
}
