// Reads upstream's feature gates: the list that its own tools generate, and those of client-go, which that list lacks.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { RELEASED_KUBERNETES_MINOR, type UpstreamGate } from '@wherry/formats';
import { load } from 'js-yaml';

export type UpstreamGates = ReadonlyMap<string, UpstreamGate>;

/** A gate from one version on. */
interface VersionedSpec {
  readonly default: boolean;
  readonly lockToDefault: boolean;
  readonly preRelease: string;
  readonly version: string;
}

interface ListedGate {
  readonly name: string;
  /** The oldest first. */
  readonly versionedSpecs: readonly VersionedSpec[];
}

/** @param release as `v1.37.3` */
export function readUpstreamGates(checkout: string, release: string): UpstreamGates {
  const read = (path: string): string => readFileSync(join(checkout, path), 'utf8');
  const listed = load(read('test/compatibility_lifecycle/reference/versioned_feature_list.yaml')) as ListedGate[];
  const ofClients = clientGates(read('staging/src/k8s.io/client-go/features/known_features.go'));
  // The list has the names of Go's constants, and a few of those differ from the names that the flag takes.
  const constants = read('pkg/features/kube_features.go').matchAll(/(\w+) +featuregate\.Feature = "(\w+)"/g);
  const flagNames = new Map([...constants].map(([, constant, name]) => [constant, name]));
  const gates = new Map<string, UpstreamGate>();
  for (const gate of [...listed, ...ofClients]) {
    gates.set(flagNames.get(gate.name) ?? gate.name, gateIn(minorOf(release), gate));
  }
  return gates;
}

function clientGates(go: string): readonly ListedGate[] {
  const entries = [...go.matchAll(/^\t(\w+): \{$(.*?)^\t\},/gms)];
  if (entries.length === 0) {
    throw new Error("Cannot find the feature gates in client-go's known_features.go");
  }
  return entries.map(([, name = '', body = '']) => ({
    name,
    versionedSpecs: [...body.matchAll(/MustParse\("([\d.]+)"\)(.*)/g)].map(([, version = '', rest = '']) => ({
      version,
      default: /\bDefault: true/.test(rest),
      lockToDefault: rest.includes('LockToDefault: true'),
      preRelease: /PreRelease: (\w+)/.exec(rest)?.[1] ?? '',
    })),
  }));
}

function minorOf(version: string): number {
  return Number(version.split('.')[1]);
}

function gateIn(minor: number, { name, versionedSpecs }: ListedGate): UpstreamGate {
  const current = versionedSpecs.findLast(({ version }) => minorOf(version) <= minor);
  const previous = versionedSpecs.findLast(({ version }) => minorOf(version) < RELEASED_KUBERNETES_MINOR);
  if (current === undefined) {
    throw new Error(`The feature gate ${name} is newer than 1.${minor}: is that the checkout's version?`);
  }
  const stage = current.preRelease.toUpperCase() as UpstreamGate['stage'];
  const isOn = current.default;
  if (!current.lockToDefault) {
    return { stage, default: isOn };
  }
  return { stage, default: isOn, lockedSince: previous?.lockToDefault ? 'earlier' : 'lately' };
}

export function upstreamGatesFile(gates: UpstreamGates): string {
  const lines = [...gates].map(([name, gate]) => {
    const lock = gate.lockedSince === undefined ? '' : `, lockedSince: '${gate.lockedSince}'`;
    return `  ${name}: { stage: '${gate.stage}', default: ${gate.default}${lock} },\n`;
  });
  return `\nexport const upstreamGates = {\n${lines.sort().join('')}} as const;\n`;
}
