import type { Change } from '../../changes.ts';
import { STATE } from '../../kubelet.ts';
import type { Item } from '../../objects.ts';
import { object, ownedBy } from '../manifests.ts';

/** Each of its fields is one change, and each item of `each(…)` is one. */
type Edits = Readonly<Record<string, unknown>>;

class Each {
  readonly values: readonly unknown[];
  constructor(values: readonly unknown[]) {
    this.values = values;
  }
}

export const each = (...values: readonly unknown[]) => new Each(values);

const split = (edits: Edits): object[] =>
  Object.entries(edits).flatMap(([name, value]) =>
    (value instanceof Each ? value.values : [value]).map((one) => ({ [name]: one })),
  );

export const patches = (target: string, ...all: object[]): Change[] => all.map((patch) => ({ target, patch }));
export const fields = (target: string, edits: Edits) => patches(target, ...split(edits));
export const specs = (target: string, edits: Edits) => fields(target, { spec: each(...split(edits)) });
export const labels = (target: string, edits: Edits) =>
  patches(target, ...split(edits).map((labels) => ({ metadata: { labels } })));
export const annotations = (target: string, edits: Edits) =>
  patches(target, ...split(edits).map((annotations) => ({ metadata: { annotations } })));
export const statuses = (target: string, edits: Edits): Change[] =>
  split(edits).map((status) => ({ target, subresource: 'status', patch: { status } }));
export const states = (target: string, ...all: string[]) => annotations(target, { [STATE]: each(...all) });
export const resized = (target: string, cpu: string): Change => ({
  target,
  subresource: 'resize',
  patch: { spec: { containers: [{ name: 'main', image: 'ready', resources: { requests: { cpu } } }] } },
});

export const created = (...items: Item[]): Change[] =>
  items.map((create) => ({ target: `${create.kind}/${create.metadata.name}`, create }));
export const deleted = (target: string, ...more: NonNullable<Change['policy']>[]): Change[] =>
  ['Background' as const, ...more].map((policy) => ({ target, policy }));
export const deletedEveryWay = (target: string) => deleted(target, 'Foreground', 'Orphan', 'Held');
export const brief = (changes: readonly Change[]): Change[] => changes.map((change) => ({ ...change, isBrief: true }));
export const last = (changes: readonly Change[], waitMs = 0): Change[] =>
  changes.map((change) => ({ ...change, isLast: true, waitMs }));

/** Gives each change a scenario of its own, with the name at its position. */
export const apart = (changes: readonly Change[], ...names: string[]): Change[] =>
  changes.map((change, index) => ({ ...change, isLast: true, apart: names[index] }) as Change);

/** The owner that `reowned` gives. */
export const stranger = object('ConfigMap', 'stranger');
const absent = { apiVersion: 'v1', kind: 'ConfigMap', name: 'absent', uid: '00000000-0000-0000-0000-000000000000' };

/**
 * Without an owner, with another controller, and with an owner that does not exist.
 * @param isAdoptable makes that owner the controller, since an adoption would race with the garbage collector
 */
export const reowned = (target: string, { isAdoptable = false } = {}) =>
  fields(target, {
    metadata: each({ ownerReferences: null }, ownedBy('ConfigMap', 'stranger'), {
      ownerReferences: [isAdoptable ? { ...absent, controller: true } : absent],
    }),
  });
