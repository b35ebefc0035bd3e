import { readDocuments, toYaml } from '@wherry/client';
import { formatDuration, ownValue, withoutUndefined } from '@wherry/formats';
import { BadExperiment, type FaultRequest, readExperiment, standardFaultName, targetedPod } from '@wherry/lab';
import type { ChangingCommand } from '@wherry/simulation/lab';
import { builtInText } from '../course/files.ts';
import type { Change } from './draft.ts';
import type { Run } from './run.ts';
import { applicationObjects } from './scenes.ts';

const STEPS_MAX = 200;
const DESCRIPTION =
  'Saved from the playground. Commands that only read, that failed or that ran in a container are left out, and so are dropped messages, which a real network cannot repeat.\n';

type Step = Readonly<Record<string, unknown>>;

/**
 * What the user has done, as a file for `wherry lab run`.
 * @throws Error if that is no valid experiment
 */
export function experimentFile(run: Run): string {
  const { recording, draft, cluster, experiments } = run;
  const { scene } = recording;
  if (scene.kind === 'challenge')
    throw new Error(`A challenge is no experiment. On a real cluster: wherry lab challenge start ${scene.name}`);
  if (scene.kind === 'experiment' && experiments.status?.name === scene.name)
    return scene.text ?? builtInText('experiment', scene.name);
  const steps: Step[] = scene.kind === 'application' ? applicationSteps() : [];
  let lastMs = 0;
  const waitUntil = (atMs: number): void => {
    if (atMs > lastMs) steps.push({ wait: formatDuration(atMs - lastMs) });
    lastMs = atMs;
  };
  /** When each fault ends by itself. */
  const endsMs = new Map<string, number>();
  for (const { atMs, change } of draft.changes) {
    if (change.kind === 'fault') endsMs.set(change.id, atMs + change.request.forMs);
    if (change.kind === 'undo' && atMs >= (endsMs.get(change.id) ?? 0)) continue;
    const more = stepsOf(change, steps);
    if (more.length > 0) waitUntil(atMs);
    steps.push(...more);
  }
  waitUntil(Math.max(draft.nowMs, lastMs + 1));
  if (steps.length > STEPS_MAX) throw new Error(`This run has ${steps.length} steps, and an experiment at most 200.`);
  const { stores, apiservers, schedulers, controllerManagers, nodes, hollowNodes, topology } = cluster.settings;
  const size = {
    stores,
    apiservers,
    schedulers,
    controllerManagers,
    nodes,
    hollowNodes,
    ...(topology && { topology }),
  };
  const items = steps.map((step) => `  - ${inOrder(step).trimEnd().replaceAll('\n', '\n    ')}\n`);
  const head = { title: 'A run of the playground', description: DESCRIPTION, cluster: { ...size, ...run.failures } };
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
];

function stepsOf(change: Change, earlier: readonly Step[]): readonly Step[] {
  switch (change.kind) {
    case 'fault':
      return faultSteps(change.id, change.request, change.leader);
    case 'undo':
      return earlier.some(({ name }) => name === `fault-${change.id}`) ? [{ stop: `fault-${change.id}` }] : [];
    case 'run':
      return commandSteps(change);
    case 'console': {
      const { key = '', force } = change.body as { key?: string; force?: boolean };
      const [, namespace, name] = key.split('/');
      if (change.path !== 'delete') return [];
      return onAnyPod(`delete pod ${name} -n ${namespace} --wait=false${force ? ' --force --grace-period=0' : ''}`);
    }
  }
}

/** Another member may lead a real cluster, so a single member is named by its role. */
function faultSteps(id: string, request: FaultRequest, leader: string | undefined): readonly Step[] {
  const { kind, targets, forMs, delayMs, jitterMs, skewMs, percent, rate, oneWay, field } = request;
  const name = standardFaultName(kind);
  const pod = targetedPod(request);
  if (pod !== undefined)
    return onAnyPod(`fault add ${name} ${targets[0]} --for ${formatDuration(forMs)}`, pod.namespace);
  const byRole = (name: string): string => (name === leader ? 'store-leader' : 'store-follower');
  const isSingle = leader !== undefined && targets.join().match(/store-\d/g)?.length === 1;
  const duration = (ms: number | undefined) => (ms === undefined ? undefined : formatDuration(ms));
  const target = targets.map((each) => (isSingle ? each.replace(/store-\d/, byRole) : each));
  const more = {
    delay: duration(delayMs),
    jitter: duration(jitterMs),
    skew: duration(skewMs),
    percent,
    rate,
    oneWay,
    field,
  };
  return [{ fault: name, target, for: formatDuration(forMs), name: `fault-${id}`, ...withoutUndefined(more) }];
}

function commandSteps({ args, files }: ChangingCommand): readonly Step[] {
  const [name = '', ...words] = args;
  if (['fault', 'lab', 'exec', 'attach'].includes(name)) return [];
  const command = args.map(quoted).join(' ');
  if (name === 'edit')
    throw new Error(`An experiment has no editor, so "${command}" cannot be saved. Use patch or apply.`);
  const paths = words.map((word) => word.replace(/^(-f|--filename)=?/, ''));
  const texts = paths.flatMap((path) => ownValue(files, path) ?? []);
  const namespace = /(?:-n|--namespace)[= ](\S+)/.exec(command)?.[1];
  const inNamespace = (object: unknown): unknown => {
    const { metadata, ...rest } = object as { readonly metadata: object };
    return { ...rest, metadata: { ...withoutUndefined({ namespace }), ...metadata } };
  };
  const isApply = texts.length > 0 && ['apply', 'create'].includes(name);
  const step = { apply: isApply ? texts.flatMap((text) => readDocuments(text)).map(inNamespace) : [] };
  if (isValid(step)) return [step];
  if (paths.includes('-')) throw new Error(`An experiment has no pipes, so "${command}" cannot be saved.`);
  return onAnyPod(command, namespace);
}

/** An `apply` step takes only the built-in kinds. For others the command stays, and needs its file. */
function isValid(step: Step): boolean {
  try {
    readExperiment('step', toYaml({ title: 'step', steps: [step] }));
    return true;
  } catch (error) {
    if (error instanceof BadExperiment) return false;
    throw error;
  }
}

/** As a step's `run` reads it. */
const quoted = (word: string): string => (/^[^\s"']+$/.test(word) ? word : `'${word.replaceAll("'", `'"'"'`)}'`);

/** The pods of a Deployment have other names in every run, so the command gets one of the same ReplicaSet. */
function onAnyPod(command: string, namespace = /-n (\S+)/.exec(command)?.[1] ?? 'default'): readonly Step[] {
  const [pod, owner] = /([a-z\d-]+)-[b-z\d]{6,10}-[b-z\d]{5}(?=\s|$)/.exec(command) ?? [];
  if (pod === undefined) return [{ run: command }];
  return [
    { run: `get pods -n ${namespace} -o name`, matches: `pod/(${owner}-\\w+-\\w+)`, saveAs: 'pod' },
    { run: command.replace(pod, '{{pod}}') },
  ];
}
