import { getCondition, isPodReady, resources } from '@wherry/api';
import { ApiClient } from '@wherry/client';
import { SimulatedCluster } from '@wherry/simulation';
import { testSeed } from '../../../harness/seed.ts';
import { watchInvariants } from '../checkers/invariants.ts';
import { deployment, template } from '../load/objects.ts';
import { Requests } from '../requests.ts';
import { StoredObjects } from '../stored-objects.ts';

const POLL_MS = 100;

/**
 * Starts a simulated cluster for one test, with upstream's timings and under the checkers of the seeded runs. Time passes
 * only in `advance`, `until` and the client's requests. Nothing has to be cleaned up.
 * @param settings those of `SimulatedCluster`; `print: console.log` shows every event
 */
export async function scenario(settings = {}) {
  const cluster = new SimulatedCluster({ seed: testSeed(), nextTurn: setImmediate, ...settings });
  const { clock } = cluster.world;
  const stored = new StoredObjects(cluster);
  watchInvariants({ cluster, stored, requests: new Requests(cluster.world), deletesPods: true });
  await cluster.run(cluster.up());
  const transport = cluster.transport();
  const client = new ApiClient({ request: (request) => cluster.run(transport.request(request)) });

  /**
   * Lets time pass until `holds()`.
   * @returns the seconds that it took
   * @throws Error after `secondsMax`
   */
  function until(holds, secondsMax = 30) {
    const startMs = clock.now();
    const poll = async () => {
      for (; !(await holds()); await clock.sleep(POLL_MS)) {
        if (clock.now() - startMs >= secondsMax * 1000) {
          throw new Error(`Not within ${secondsMax} s: ${holds}`);
        }
      }
      return (clock.now() - startMs) / 1000;
    };
    return cluster.run(poll());
  }
  const pods = (app) => stored.list('Pod').filter(({ metadata }) => metadata.labels?.app === app);
  const ready = (app) => pods(app).filter((pod) => isPodReady(pod) && !pod.metadata.deletionTimestamp);

  return {
    cluster,
    client,
    stored,
    until,
    advance: (seconds) => cluster.advance(seconds * 1000),
    kill: (name) => cluster.process(name).kill(),
    start: (name) => cluster.process(name).start(),
    pause: (name) => cluster.process(name).pause(),
    resume: (name) => cluster.process(name).resume(),
    /** The pods with the label `app`, and those of them that are ready and not being deleted. */
    pods,
    ready,
    /**
     * Creates a Deployment in `default`, and waits for its pods.
     * @param spec more fields of the pods' spec
     */
    async deploy(app, replicas, spec = {}) {
      const { metadata, spec: usual } = template(app, 1);
      const each = { metadata, spec: { ...usual, ...spec } };
      await client.create(resources.deployments, deployment('default', app, replicas, each, {}));
      await until(() => ready(app).length === replicas);
    },
  };
}

export const inDefault = { namespace: 'default' };
export const readiness = (node) => getCondition(node.status?.conditions, 'Ready')?.status;
export const nodeOf = (pod) => pod.spec.nodeName;
/** What stays the same while nothing happens to a pod. */
export const identityOf = ({
  metadata,
  status: {
    podIP,
    containerStatuses: [main],
  },
}) => `${metadata.uid} ${podIP} ${main.containerID} ${main.restartCount}`;
