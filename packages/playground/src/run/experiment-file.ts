import { toYaml } from '@wherry/client';
import { manifestPaths, readExperiment } from '@wherry/lab';
import type { Run } from './run.ts';
import type { Step } from './saved-names.ts';
import { savedSteps } from './saved-steps.ts';
import { applicationObjects } from './scenes.ts';

const STEPS_MAX = 200;
const DESCRIPTION =
  'Saved from the playground. Commands that changed nothing or that ran in a container are left out, and so are dropped messages, which a real network cannot repeat.\n';

/**
 * What the user has done, as a file for `wherry lab run`.
 * @throws Error that says what an experiment would lack
 */
export function experimentFile(run: Run): string {
  const { recording, draft, cluster, experiments } = run;
  const { scene } = recording;
  if (scene.kind === 'challenge') {
    throw new Error(`A challenge is no experiment. On a real cluster: wherry lab challenge start ${scene.name}`);
  }
  if (run.scene.challenge !== undefined) {
    throw new Error('A challenge is no experiment.');
  }
  const { text: written, experiment } = run.scene;
  if (written !== undefined && experiment !== undefined && experiments.status?.name === experiment.name) {
    const paths = manifestPaths(experiment.steps);
    if (paths.length === 0) {
      return written;
    }
    throw new Error(`This experiment needs ${paths.join(', ')} beside it, so it cannot be saved as one file.`);
  }
  if (experiments.last !== undefined) {
    throw new Error(
      `The experiment ${experiments.last.status.name} has changed this cluster, and a saved run would lack its steps. Start a new cluster, or run a lesson before you save it.`,
    );
  }
  const changes = savedSteps(draft.entries, {
    beganMs: draft.beganMs,
    endedMs: cluster.world.clock.now() + 1,
    nodeCount: run.firstSettings.nodes,
    outages: run.monitor.objects.outages,
  });
  const steps = [...(scene.kind === 'application' ? applicationSteps() : []), ...changes];
  if (steps.length > STEPS_MAX || draft.hasOverflown) {
    throw new Error(`This run has more than ${STEPS_MAX} steps, the limit of an experiment.`);
  }
  const { stores, apiservers, schedulers, controllerManagers, nodes, hollowNodes, topology } = run.firstSettings;
  const size = {
    stores,
    apiservers,
    schedulers,
    controllerManagers,
    nodes,
    hollowNodes,
    ...(topology && { topology }),
  };
  const flags = Object.entries(run.scene.settings).filter(([key]) => key.endsWith('Arg'));
  const items = steps.map((step) => `  - ${inOrder(step).trimEnd().replaceAll('\n', '\n    ')}\n`);
  const head = {
    title: 'A run of the playground',
    description: DESCRIPTION,
    cluster: { ...size, ...Object.fromEntries(flags), ...run.failures },
  };
  const text = `${inOrder(head)}steps:\n${items.join('')}`;
  // This throws if the file is not valid.
  readExperiment('The saved experiment', text);
  return text;
}

/** `toYaml` sorts keys, and a step reads best with its kind first. */
const inOrder = (fields: Step): string =>
  Object.entries(fields)
    .map(([key, value]) => toYaml({ [key]: value }))
    .join('');

const applicationSteps = (): Step[] => [
  { apply: applicationObjects() },
  { until: { endpoints: 'default/echo', count: 3 } },
  { traffic: 'default/echo', name: 'requests' },
  // The first requests fail, until the proxies have their rules.
  { until: { traffic: 'requests', is: 'succeeding' }, phase: 'setup', note: 'The application answers every request.' },
];
