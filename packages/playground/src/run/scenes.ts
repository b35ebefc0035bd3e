import { type ApiObject, resources } from '@wherry/api';
import { readDocuments } from '@wherry/client';
import { goJson } from '@wherry/formats';
import { ensureObjects } from '@wherry/presets/addons';
import { untilNoProblem } from '@wherry/simulation';
import type { CourseFiles } from '../course/course.ts';
import { text as examples } from '../files/examples.build-time.ts';
import type { Scene } from '../protocol/recording.ts';
import { letConsoleFollow, type PreparedScene, type Stage } from './prepared-scene.ts';

/** This cluster may run for days of virtual time. Only a snapshot frees a member's entries and its full WAL segments. */
const SHORT_RAFT_LOG = ['--snapshot-count=1000', '--snapshot-catchup-entries=1000'];

const courseScenes = () => import('./course-scenes.ts');

/**
 * @param courseFiles those of the site's course
 * @throws Error for an unknown name, an invalid file, or what needs real processes
 */
export async function prepareScene(scene: Scene, courseFiles?: CourseFiles): Promise<PreparedScene> {
  switch (scene.kind) {
    case 'application':
      return {
        settings: { stores: 3, nodes: 3, args: { store: SHORT_RAFT_LOG } },
        set: startApplication,
      };
    case 'experiment':
      return experimentScene(scene);
    case 'challenge':
      return (await courseScenes()).builtInChallengeScene(scene.name);
    case 'course':
      return (await courseScenes()).teachersScene(scene, courseFiles);
  }
}

async function experimentScene(scene: Extract<Scene, { kind: 'experiment' }>): Promise<PreparedScene> {
  const { name, text, files = {}, asLesson } = scene;
  const lesson = asLesson && text === undefined ? (await courseScenes()).builtInLessonScene(name) : undefined;
  if (lesson !== undefined) {
    return lesson;
  }
  const { loadExperiment, builtInText } = await import('./lab.ts');
  const experiment = loadExperiment(name, text);
  return { settings: experiment.cluster, experiment, text: text ?? builtInText(name), files, set: letConsoleFollow };
}

/** The Deployment and the Service `echo`. */
export const applicationObjects = (): readonly ApiObject[] =>
  readDocuments(JSON.parse(examples)['echo.yaml']) as readonly ApiObject[];

/**
 * Returns the object as `kubectl apply` creates it, since that command warns of an object without this annotation.
 * kubectl's code is loaded only later.
 */
function asApplied(object: ApiObject, namespace: string): ApiObject {
  const metadata = { ...object.metadata, namespace, annotations: {} };
  const annotations = { 'kubectl.kubernetes.io/last-applied-configuration': `${goJson({ ...object, metadata })}\n` };
  return { ...object, metadata: { ...metadata, annotations } };
}

async function startApplication({ cluster, api }: Stage): Promise<void> {
  const { client, world, nodes } = cluster;
  const where = { namespace: 'default' };
  const objects = applicationObjects().map((each) => asApplied(each, where.namespace));
  await ensureObjects(client, objects, { signal: new AbortController().signal, isNewCluster: true });
  await untilNoProblem(world.clock, async () => {
    const { spec, status } = await client.get(resources.deployments, 'echo', where);
    return status?.readyReplicas === spec?.replicas ? nodes.unreadiness(client) : 'the pods of echo are not ready';
  });
  // The proxies and the console follow within this time, so the first requests succeed.
  await world.clock.sleep(1_500);
  await api.post('traffic', { key: 'services/default/echo' });
}
