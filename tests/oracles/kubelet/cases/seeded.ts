// Pods and sequences of changes that are drawn from a seed. Each change is made once the pod has settled.
import { type Random, seededRandom } from '@wherry/daemon';
import { type Cases, container, deleted, ended, type Fields, type PodCase, type Step } from '../pod-case.ts';
import {
  annotate,
  burstable,
  changing,
  debug,
  env,
  mountOf,
  object,
  record,
  resize,
  setCondition,
  useImage,
  view,
  volumeMounts,
  watcher,
} from './changing-pod.ts';

const changesForEach = 6;

interface Draw {
  readonly pick: <T>(...choices: readonly T[]) => T;
  /** Differs for each change. */
  readonly word: string;
  /** The containers that run for the pod's life. */
  readonly names: readonly string[];
  readonly isGuaranteed: boolean;
  /** The names of the neighbours that exist. */
  readonly present: Set<string>;
}

const same = (amounts: Fields) => ({ requests: amounts, limits: amounts });

/** Creates the neighbour if it is absent, and else changes or deletes it. */
function toggle({ pick, present }: Draw, kind: string, name: string, whole: Fields, patch: Fields): Step {
  if (!present.has(name)) {
    return present.add(name) && { create: whole };
  }
  if (pick(true, true, false)) {
    return { update: { kind, name }, with: patch };
  }
  present.delete(name);
  return { remove: { kind, name } };
}

const data = (kind: string, name: string) => (draw: Draw) => {
  const { pick, word } = draw;
  // The official kubelet remounts a required volume that was missing only after its back-off, so it stays missing here.
  if (['map', 'secret'].includes(name) && !draw.present.has(name)) {
    return annotate({ a: word });
  }
  const value = kind === 'Secret' ? btoa(word) : word;
  // A projected volume has those of `secret` and `extra-map`, and a key in both would be written in either order.
  const [first, second] = name === 'secret' ? ['c', 'd'] : ['a', 'b'];
  const patch = { data: pick({ [first]: value }, { [second]: value }, { [first]: null, [second]: value }) };
  return toggle(draw, kind, name, object(kind, name, { [pick(first, second)]: word }), patch);
};

const exit = ({ pick, names, word }: Draw): Step => annotate({ [pick(...names)]: word });

const changes: readonly ((draw: Draw) => Step)[] = [
  ({ pick, word }) => ({ patch: { metadata: { labels: { [pick('a', 'b')]: pick(word, '', null) } } } }),
  ({ pick, word }) => annotate({ [pick('a', 'b')]: pick(word, `"${word}"\n\\ä`, null) }),
  ({ pick, word }) => {
    const owner = { apiVersion: 'v1', kind: 'Node', name: 'NODE', uid: 'NODE-UID', controller: pick(true, false) };
    return { patch: { metadata: { ownerReferences: pick([owner], null), finalizers: [`wherry.test/${word}`] } } };
  },
  ({ pick, names }) => useImage(pick('init', ...names), pick('plain', 'settings', 'numeric')),
  ({ pick, names }) => useImage(pick(...names), pick('settings', 'entrypoint', 'named')),
  exit,
  exit,
  ({ word }) => ({ patch: { spec: { activeDeadlineSeconds: 9000 - Number(word.slice(1)) } } }),
  ({ word }) => ({ add: '/spec/tolerations/-', value: { key: word, operator: 'Exists', effect: 'NoExecute' } }),
  ({ pick, names, isGuaranteed }) => {
    const guaranteed = same(pick({ cpu: '120m' }, { memory: '64Mi' }, { cpu: '80m', memory: '40Mi' }));
    const requests = pick({}, { cpu: '20m' }, { memory: '24Mi' }, { cpu: '1m', memory: '8Mi' });
    const limits = pick({}, { cpu: '250m' }, { memory: '64Mi' }, { cpu: '400m', memory: '40Mi' });
    return resize(pick(...names), isGuaranteed ? guaranteed : { requests, limits });
  },
  ({ pick, word }) => {
    const privileges = pick(
      {},
      { privileged: true },
      { capabilities: { add: ['NET_ADMIN', 'SYS_PTRACE'] } },
      { runAsUser: 7, runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
    );
    const mounts = pick([], volumeMounts, [mountOf('late')]);
    const fields = { ...env, securityContext: privileges, volumeMounts: mounts };
    return debug(word, `exec 2>&1; ${view}; grep -E 'CapEff|NoNewPrivs' /proc/self/status; exit 4`, fields);
  },
  ({ pick }) => setCondition(pick('gate', 'gate', 'other'), pick('True', 'True', 'False', 'Unknown')),
  data('ConfigMap', 'map'),
  data('Secret', 'secret'),
  data('ConfigMap', 'extra-map'),
  data('Secret', 'extra-secret'),
  (draw) => {
    const spec = { ports: [{ port: draw.pick(80, 81, 82) }] };
    return toggle(draw, 'Service', 'web', { kind: 'Service', metadata: { name: 'web' }, spec }, { spec });
  },
];

function seededCase(random: Random): PodCase {
  const pick = <T>(...choices: readonly T[]): T => choices[random.integer(choices.length)] as T;
  const names = ['main', ...pick([], ['second']), ...pick([], ['side'])];
  const isGuaranteed = pick(true, false, false, false, false, false);
  const resources = isGuaranteed ? same({ cpu: '100m', memory: '48Mi' }) : burstable;
  const restartPolicy = pick('Always', 'Always', 'OnFailure', 'Never');
  const restartFor = (resourceName: string) => [{ resourceName, restartPolicy: 'RestartContainer' }];
  const running = (name: string) =>
    watcher(name, {
      resources,
      resizePolicy: restartPolicy === 'Never' ? [] : pick([], [], restartFor('cpu'), restartFor('memory')),
      ...(name === 'side' && { restartPolicy: 'Always' }),
    });
  const spec = {
    restartPolicy,
    initContainers: [container('init', 'id', { resources }), ...names.filter((name) => name === 'side').map(running)],
    containers: names.filter((name) => name !== 'side').map(running),
    readinessGates: pick([], [{ conditionType: 'gate' }]),
    securityContext: pick({}, { fsGroup: 2000 }),
  };
  const present = new Set(['map', 'secret']);
  const steps = Array.from({ length: changesForEach }, (_, index) => [
    pick(...changes)({ pick, word: `w${index}`, names, isGuaranteed, present }),
    record,
  ]);
  const end = pick<readonly Step[]>([], [deleted], [{ patch: { spec: { activeDeadlineSeconds: 1 } } }, ended]);
  return changing(spec, [record, ...steps.flat(), ...end]);
}

/** The case `seed-N` is the same in every run. */
export const seeded = (firstSeed: number, count: number): Cases =>
  Object.fromEntries(
    Array.from({ length: count }, (_, index) => [
      `seed-${firstSeed + index}`,
      seededCase(seededRandom(firstSeed + index)),
    ]),
  );
