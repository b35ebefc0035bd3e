import { imageOf } from './images.ts';

export type Fields = Readonly<Record<string, unknown>>;

/** A namespaced object of the core group. */
interface Neighbour {
  readonly kind: string;
  readonly name: string;
}

export type Step =
  /** Waits until the pod's status as JSON, or its events or its log, match an expression. */
  | { readonly status: string }
  | { readonly event: string }
  | { readonly log: string }
  /** Deletes the pod, and waits until its kubelet has confirmed that. A finalizer keeps its last status. */
  | { readonly delete: Fields }
  /** Deletes the pod, and does not wait. */
  | { readonly deleting: Fields }
  /** A strategic merge patch of the pod. */
  | { readonly patch: Fields; readonly subresource?: string }
  /** Adds a value to the pod at a JSON pointer. */
  | { readonly add: string; readonly value: Fields }
  | { readonly create: Fields }
  /** A merge patch of another object, or of the Node. */
  | { readonly update: Neighbour; readonly with: Fields }
  | { readonly node: Fields }
  | { readonly nodeIs: string }
  | { readonly remove: Neighbour }
  | { readonly pauseMs: number }
  /** Records the status. With `true`, once the pod has settled, and also what its containers see (changing-pod.ts). */
  | { readonly record: true | 'status' }
  /** Records the log that a query gives. */
  | { readonly query: string }
  /** Records what kubectl prints. POD stands for the pod's name. */
  | { readonly kubectl: readonly string[]; readonly input?: string };

/** After the last step the status, the events and the logs of all containers are recorded. */
export interface PodCase {
  readonly metadata?: Fields;
  /** Here and below, NAMESPACE stands for the pod's namespace, NODE and NODE-UID for its node, and CASE for a name that only this pod uses. */
  readonly spec: Fields;
  /** A shell script that runs on the machine before the pod is created. */
  readonly before?: string;
  /** Created before the pod, which waits until a claim that names its volume is bound. */
  readonly objects?: readonly Fields[];
  /** The official node needs containerd 2 for it. */
  readonly containerd2?: boolean;
  /** It has a namespace to itself, without the fixtures. */
  readonly ownNamespace?: boolean;
  /** It changes the Node, so no other pod runs meanwhile. */
  readonly isAlone?: boolean;
  readonly steps: readonly Step[];
}

export type Cases = Readonly<Record<string, PodCase>>;

export const ended: Step = { status: '"phase":"(Succeeded|Failed)"' };
export const running: Step = { status: '"phase":"Running"' };
export const ready: Step = { status: '"status":"True","type":"Ready"' };
export const deleted: Step = { delete: {} };
export const waiting = (reason: string): Step => ({ status: `"reason":"${reason}"` });
/** For a pod that may also be refused its container. */
export const endedOrStuck: Step = {
  status: '"phase":"(Succeeded|Failed)"|"reason":"(CreateContainer\\w*Error|InvalidImageName|ErrImageNeverPull)"',
};

/** Runs until SIGTERM, and prints `up` once it handles that signal. */
export const serve = 'trap "exit 0" TERM; echo up; sleep 3600 & wait';
export const up: Step = { log: '^up$' };

export const sh = (script: string): readonly string[] => ['sh', '-c', script];

export const container = (name: string, script: string, fields: Fields = {}): Fields => ({
  name,
  image: imageOf('plain'),
  command: sh(script),
  ...fields,
});

/** A pod with the one container `main`, which is not restarted. */
export const pod = (
  script: string,
  fields: Fields = {},
  spec: Fields = {},
  steps: readonly Step[] = [endedOrStuck],
): PodCase => ({
  spec: {
    restartPolicy: 'Never',
    automountServiceAccountToken: false,
    containers: [container('main', script, fields)],
    ...spec,
  },
  steps,
});

/** A case for each row, named `<prefix>-<row>`. */
export const table = <Row>(prefix: string, rows: Readonly<Record<string, Row>>, make: (row: Row) => PodCase): Cases =>
  Object.fromEntries(Object.entries(rows).map(([name, row]) => [`${prefix}-${name}`, make(row)]));

const base64 = (text: string): string => Buffer.from(text, 'latin1').toString('base64');

/** Objects that are in the namespace before any pod. */
export const fixtures: readonly Fields[] = [
  {
    kind: 'ConfigMap',
    metadata: { name: 'settings' },
    data: { a: 'one', 'b.c': 'two\nlines\n', '1st': '$(a)', empty: '' },
    binaryData: { bytes: base64('\x00\xff') },
  },
  { kind: 'ConfigMap', metadata: { name: 'nothing' } },
  { kind: 'Secret', metadata: { name: 'secret' }, data: { a: base64('hidden'), 'd-e': base64(' spaced ') } },
  { kind: 'Secret', metadata: { name: 'binary' }, data: { nul: base64('a\x00b') } },
  { kind: 'Service', metadata: { name: 'my-db' }, spec: { ports: [{ name: 'a-b', port: 53, protocol: 'UDP' }] } },
];
