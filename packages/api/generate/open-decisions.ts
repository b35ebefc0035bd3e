// Finds what a version of Kubernetes has and Wherry's table of gates does not account for.
import type { Gate } from '@wherry/formats';
import type { UpstreamGates } from './upstream-gates.ts';

/** A field of a stored kind, or a resource. */
export interface ApiPart {
  /** `Definition.field`, or `group/resource`. */
  readonly name: string;
  /** The feature gates that the part's `+featureGate` tags name. */
  readonly gates: readonly string[];
  /** The generated files do not have it yet. */
  readonly isNew: boolean;
}

/** Fields that have a tag or are new, and that no gate controls. */
const ungated: readonly string[] = ['CSIDriverSpec.storageCapacity'];

/** @returns one line for each decision; none if the table is complete */
export function openDecisions(
  table: Readonly<Record<string, Gate>>,
  upstream: UpstreamGates,
  parts: readonly ApiPart[],
): readonly string[] {
  return [...gateDecisions(table, upstream), ...partDecisions(table, parts)];
}

interface ResourceVersion {
  readonly group: string;
  readonly version: string;
  readonly resource: string;
}

/** Objects may be stored in a version, so none stops being served without a decision. */
export function removedVersions(
  before: readonly ResourceVersion[],
  after: readonly ResourceVersion[],
): readonly string[] {
  const nameOf = ({ group, version, resource }: ResourceVersion): string => `${group}/${version}/${resource}`;
  const decided = new Set(after.map(nameOf));
  return before.map(nameOf).flatMap((name) => (decided.has(name) ? [] : `Removed version: ${name}`));
}

interface GroupKind {
  readonly group: string;
  readonly kind: string;
}

/**
 * A kind of another group could take a type's plain name, and the code that uses that name would change its meaning.
 * @param isOrdered whether the order of the groups says that the group comes before all that it does not list
 */
export function clashingNames(kinds: readonly GroupKind[], isOrdered: (group: string) => boolean): readonly string[] {
  return [...Map.groupBy(kinds, ({ kind }) => kind)].flatMap(([kind, same]) => {
    const groups = [...new Set(same.map(({ group }) => group))];
    return groups.length < 2 || groups.some(isOrdered) ? [] : `Clashing name: ${kind} of ${groups.join(' and ')}`;
  });
}

function gateDecisions(table: Readonly<Record<string, Gate>>, upstream: UpstreamGates): readonly string[] {
  const lines: string[] = [];
  for (const [name, { stage, default: isOn }] of upstream) {
    const gate = table[name];
    if (gate === undefined) {
      lines.push(`New gate that is ${isOn ? 'on' : 'off'}: ${name} (${stage})`);
    } else if (gate.state === 'absent' && isOn && gate.notice === undefined) {
      lines.push(`Absent gate that is now on: ${name} (${stage})`);
    }
  }
  const removed = Object.keys(table).filter((name) => !upstream.has(name));
  return [...lines.sort(), ...removed.map((name) => `Removed gate: ${name}`)];
}

function partDecisions(table: Readonly<Record<string, Gate>>, parts: readonly ApiPart[]): readonly string[] {
  const decided = new Set(
    Object.values(table).flatMap(({ fields = [], otherFields = [], resources = [] }) => [
      ...fields,
      ...otherFields,
      ...resources,
    ]),
  );
  const lines = new Set<string>();
  for (const { name, gates, isNew } of parts) {
    const needsEntry = isNew || gates.length > 0;
    if (needsEntry && !decided.has(name) && !ungated.includes(name)) {
      const tags = gates.length === 0 ? '' : ` (${gates.join(', ')})`;
      lines.add(`${name.includes('/') ? 'Resource' : 'Field'} without an entry: ${name}${tags}`);
    }
  }
  const existing = new Set(parts.map(({ name }) => name));
  const removed = [...decided].filter((name) => !existing.has(name));
  return [...[...lines].sort(), ...removed.map((name) => `Removed field or resource: ${name}`)];
}
