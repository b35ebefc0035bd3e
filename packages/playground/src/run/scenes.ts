import { type ApiObject, resources } from '@wherry/api';
import { readDocuments } from '@wherry/client';
import type { ConsoleApi } from '@wherry/console';
import type { Subject } from '@wherry/console/subject';
import type { Experiment } from '@wherry/lab';
import { ensureObjects } from '@wherry/presets/addons';
import { type ClusterOptions, type SimulatedCluster, untilNoProblem } from '@wherry/simulation';
import { text as examples } from '../files/examples.build-time.ts';
import type { Scene } from '../protocol/recording.ts';
import type { ChallengeStatus } from '../protocol/status.ts';
import type { Experiments } from './experiments.ts';
import { withResult } from './lesson-result.ts';

/** This cluster may run for days of virtual time. Only a snapshot frees a member's entries and its full WAL segments. */
const SHORT_RAFT_LOG = ['--snapshot-count=1000', '--snapshot-catchup-entries=1000'];

/** What a scene needs of its run. */
interface Stage {
  readonly cluster: SimulatedCluster;
  readonly api: ConsoleApi;
  readonly experiments: Experiments;
}

/** A scene whose files have been read. */
export interface PreparedScene {
  readonly settings: Omit<ClusterOptions, 'seed' | 'nextTurn'>;
  readonly experiment?: Experiment;
  readonly subject?: Subject;
  readonly challenge?: { readonly status: ChallengeStatus; check(): Promise<void> };
  /** Runs on the timeline, when the cluster is up. */
  set(stage: Stage): Promise<void>;
}

/** @throws Error for an unknown name, an invalid file, or what needs real processes */
export async function prepareScene(scene: Scene): Promise<PreparedScene> {
  switch (scene.kind) {
    case 'application':
      return {
        settings: { stores: 3, nodes: 3, args: { store: SHORT_RAFT_LOG } },
        set: startApplication,
      };
    case 'experiment':
      return experimentScene(scene);
    case 'challenge':
      return challengeScene(scene.name);
  }
}

async function experimentScene({
  name,
  text,
  asLesson,
}: Extract<Scene, { kind: 'experiment' }>): Promise<PreparedScene> {
  const [{ loadExperiment }, { lessonOf, withFlagsAtStart }] = await Promise.all([
    import('./lab.ts'),
    import('./lesson-experiment.ts'),
  ]);
  const written = loadExperiment(name, text);
  const lesson = lessonOf(written);
  if (!asLesson || text !== undefined || lesson === undefined)
    return { settings: written.cluster, experiment: written, set: letConsoleFollow };

  const experiment = withResult(withFlagsAtStart(written), lesson.result);
  return {
    settings: experiment.cluster,
    experiment,
    subject: lesson.subject,
    async set(stage) {
      await stage.experiments.setUp(experiment);
      await letConsoleFollow(stage);
    },
  };
}

/** So the first view is not one of watches that are catching up. */
const letConsoleFollow = ({ cluster }: Stage): Promise<void> => cluster.world.clock.sleep(2_000);

/** The Deployment and the Service `echo`. */
export const applicationObjects = (): readonly ApiObject[] =>
  readDocuments(JSON.parse(examples)['echo.yaml']) as readonly ApiObject[];

async function startApplication({ cluster, api }: Stage): Promise<void> {
  const { client, world, nodes } = cluster;
  const where = { namespace: 'default' };
  const objects = applicationObjects().map((each) => ({ ...each, metadata: { ...each.metadata, ...where } }));
  await ensureObjects(client, objects, { signal: new AbortController().signal, isNewCluster: true });
  await untilNoProblem(world.clock, async () => {
    const { spec, status } = await client.get(resources.deployments, 'echo', where);
    return status?.readyReplicas === spec?.replicas ? nodes.unreadiness(client) : 'the pods of echo are not ready';
  });
  // The proxies and the console follow within this time, so the first requests succeed.
  await world.clock.sleep(1_500);
  await api.post('traffic', { key: 'services/default/echo' });
}

async function challengeScene(name: string): Promise<PreparedScene> {
  const { challengeSettings, startChallenge } = await import('../course/challenges.ts');
  let started: Awaited<ReturnType<typeof startChallenge>>;
  const challenge = {
    status: { check: 'none', solution: [] } as ChallengeStatus,
    async check(): Promise<void> {
      if (this.status.check === 'running') throw new Error('The check is still running.');
      const { solution } = started;
      this.status = { check: 'running', solution };
      try {
        const symptom = await started.check();
        this.status = symptom === undefined ? { check: 'solved', solution } : { check: 'unsolved', symptom, solution };
      } catch (error) {
        this.status = { check: 'none', solution };
        throw error;
      }
    },
  };
  return {
    settings: challengeSettings(name),
    challenge,
    async set(stage) {
      started = await startChallenge(stage.cluster, name, new AbortController().signal);
      await letConsoleFollow(stage);
      challenge.status = { check: 'none', solution: started.solution };
    },
  };
}
