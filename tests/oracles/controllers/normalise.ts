import { at, type Item, isGenerated } from './objects.ts';
import type { Contents } from './side.ts';

/** Objects by `Kind name`, and events by their text. Objects with the same generated name are numbered. */
export type Snapshot = Readonly<Record<string, unknown>>;

/** Its presence depends on which changes one write combined. */
const TRIGGER_TIME = 'endpoints.kubernetes.io/last-change-trigger-time';
/** An annotation whose only purpose is that a controller looks at the object again. */
export const RESYNC = 'oracle/resync';
const dropped = new Set(['managedFields', 'resourceVersion', 'generation', TRIGGER_TIME, RESYNC]);
const unordered = new Set([
  'endpoints',
  'addresses',
  'notReadyAddresses',
  'subsets',
  'active',
  'conditions',
  'ports',
  'volumesAttached',
]);
const masks: readonly (readonly [RegExp, string])[] = [
  [/\d{4}-\d\d-\d\dT[\d:.]+Z/g, '<time>'],
  [/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g, '<uid>'],
  [/([a-z])\1{30,}/g, '$1$1$1…'],
  [/kube-api-access-\w{5}/g, 'kube-api-access'],
  [/\b10\.2\.\d+\.\d+/g, '<pod IP>'],
  [/"10\.(0|9[6-9]|1[01]\d)\.\d+\.\d+"/g, '"<cluster IP>"'],
  [/-----BEGIN CERTIFICATE[^"]*/g, '<certificate>'],
  [/"LS0tLS1CRUdJTi[^"]*/g, '"<PEM in base64>'],
  [/"ZXlK[^"]*/g, '"<token in base64>'],
  [/X509SHA256=\w+/g, '<credential>'],
  [/10\.244\.\d+\.0\//g, '<pod CIDR>/'],
  [/(pods \\"[\w.<>:-]+-)[b-z2-9]{5}(\\" is forbidden)/g, '$1*$2'],
];
/** Events that report a lost race, which either side may or may not have. */
const raced =
  /the object has been modified|already exists|Precondition failed|StorageError|is being terminated|CIDRAssignmentFailed/;

/** Masks the values that differ from run to run. */
export function maskOf({ seen }: Contents): (value: unknown) => unknown {
  const names = generatedNames([...seen.values()]);
  return (value) => {
    const named = names.reduce((text, [name, alias]) => text.replaceAll(name, alias), JSON.stringify(value));
    return JSON.parse(
      masks.reduce((text, [pattern, mask]) => text.replace(pattern, mask), named),
      canonical,
    );
  };
}

/** A scenario's objects in one cluster, masked. */
export function snapshotOf(contents: Contents): Snapshot {
  const masked = maskOf(contents);
  const items = [...contents.present.values()];
  const objects = masked(items.filter(({ kind }) => kind !== 'Event').map(withoutCounters)) as Item[];
  const snapshot: Record<string, unknown> = {};
  for (const item of objects.sort(byText)) {
    const key = `${item.kind} ${item.metadata.name}`;
    let count = 1;
    while (`${key} #${count}` in snapshot) {
      count += 1;
    }
    snapshot[key.endsWith('*') ? `${key} #${count}` : key] = item;
  }
  for (const text of masked(items.filter(({ kind }) => kind === 'Event').map(eventText)) as string[]) {
    if (!raced.test(text)) {
      snapshot[text] = true;
    }
  }
  return snapshot;
}

function eventText(event: Item): string {
  const [kind, name, type, reason] = ['involvedObject.kind', 'involvedObject.name', 'type', 'reason'].map((path) =>
    at(event, path),
  );
  const source = at(event, 'source.component') ?? event['reportingComponent'];
  const message = `${event['message']}`.replace('(combined from similar events): ', '');
  return `Event ${type} ${reason} of ${kind} ${name} from ${source}: ${message}`;
}

/** Random suffixes first, since they follow template hashes. A hash is replaced by the image of its template. */
function generatedNames(items: readonly Item[]): readonly (readonly [string, string])[] {
  const suffixes: [string, string][] = [];
  const hashes: [string, string][] = [];
  for (const item of items) {
    const { name, labels = {} } = item.metadata;
    if (isGenerated(item)) {
      suffixes.push([name, `${name.slice(0, -5)}*`]);
    }
    const hash =
      labels['pod-template-hash'] ?? labels['controller.kubernetes.io/hash'] ?? labels['controller-revision-hash'];
    const image = at(item['data'] ?? item, 'spec.template.spec.containers.0.image');
    if (hash !== undefined && image !== undefined) {
      hashes.push([hash, `<${image}>`]);
    }
  }
  return [...suffixes, ...hashes];
}

/** How often an object was written depends on timing; whether its status is of its last generation does not. */
function withoutCounters(item: Item): unknown {
  const current = (name: string, value: unknown) =>
    name === 'observedGeneration' ? value === item.metadata.generation : value;
  const metadata = item.kind === 'EndpointSlice' ? { ...item.metadata, generateName: undefined } : item.metadata;
  return { ...item, metadata, status: JSON.parse(JSON.stringify(item.status ?? {}, current)) };
}

function canonical(name: string, value: unknown): unknown {
  if (dropped.has(name)) {
    return undefined;
  }
  if (name === 'nodePort' || name === 'healthCheckNodePort') {
    return '<port>';
  }
  if (Array.isArray(value)) {
    if (name === 'conditions') {
      return Object.fromEntries(value.sort(byText).map((one) => [one.type, one]));
    }
    return unordered.has(name) ? value.sort(byText) : value;
  }
  if (typeof value !== 'object' || value === null) {
    return value;
  }
  if (name === 'annotations' && Object.keys(value).length === 0) {
    return undefined;
  }
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

const byText = (a: unknown, b: unknown): number => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1);
