// Reads `--feature-gates` by the table of gates. Upstream: k8s.io/component-base/featuregate/feature_gate.go.
import {
  type GateName,
  type Gates,
  gateNames,
  gateTable,
  hasFeature,
  isGateName,
  isKubernetesGate,
  isOnByDefault,
  obeysGate,
  removedGates,
  upstreamGate,
} from '@wherry/formats';
import { NOT_IMPLEMENTED } from './fixed-flags.ts';
import { parseBoolean } from './upstream-syntax.ts';

/** The last value of each gate that was given, by name. The names include `AllAlpha` and `AllBeta`. */
type Given = ReadonlyMap<string, boolean>;

interface ReadGates {
  readonly given: Given;
  readonly gates: Gates;
  readonly warnings: readonly string[];
  readonly problems: readonly string[];
}

interface GateState {
  readonly name: string;
  readonly stage: string;
  readonly isOn: boolean;
}

const groupOfStage: Readonly<Record<string, string>> = { ALPHA: 'AllAlpha', BETA: 'AllBeta' };
const stageInWarning: Readonly<Record<string, string>> = { GA: 'GA', DEPRECATED: 'deprecated' };

const NO_EFFECT = 'has no effect: this daemon behaves the same with either value';

/**
 * @param daemon its name, such as `kubelet`
 * @param items each `Name=true` or `Name=false`; a later one wins
 */
export function readFeatureGates(daemon: string, items: readonly string[]): ReadGates {
  const problems: string[] = [];
  const given = parseItems(daemon, items, problems);
  const warnings: string[] = [];
  for (const [name, value] of given) {
    const lockedTo = lockOf(name);
    if (!isKubernetesGate(name)) {
      problems.push(`unrecognized feature gate: ${name}`);
    } else if (lockedTo === !value) {
      problems.push(`cannot set feature gate ${name} to ${value}, feature is locked to ${lockedTo}`);
    } else {
      warnings.push(...warningsOf(name, value, limitedEffect(daemon, name, value)));
    }
  }
  const gates = new Map<GateName, boolean>();
  for (const name of gateNames()) {
    const setter = given.has(name) ? name : groupOf(name);
    const value = setter === undefined ? undefined : given.get(setter);
    if (value === undefined) {
      continue;
    }
    gates.set(name, value);
    const isRefused = gateTable[name].refusedIn?.some((component) => component === daemon);
    if (value !== isOnByDefault(name) && isRefused) {
      const source = setter === name ? '' : `, which ${setter}=${value} sets,`;
      problems.push(`feature gate ${name}=${value}${source} ${NOT_IMPLEMENTED}`);
    }
  }
  return { given, gates, warnings, problems };
}

function parseItems(daemon: string, items: readonly string[], problems: string[]): Given {
  // Upstream's kubelet and proxy parse the flag as a map, with other messages.
  const isMap = daemon === 'kubelet' || daemon === 'kube-proxy';
  const given = new Map<string, boolean>();
  for (const item of items) {
    // The API server, the scheduler and the controller-manager also take a gate with its component: `kube:Name=true`.
    const [, name = '', text] = /^\s*(?:kube:)?\s*(.*?)\s*(?:=\s*(.*?)\s*)?$/s.exec(item) ?? [];
    const value = text === undefined ? undefined : parseBoolean(text);
    if (value !== undefined) {
      given.set(name, value);
    } else if (text !== undefined) {
      const cause = `strconv.ParseBool: parsing "${text}": invalid syntax`;
      problems.push(`invalid value of ${name}${isMap ? ': ' : '='}${text}, err: ${cause}`);
    } else if (isMap) {
      problems.push(`invalid argument "${item}" for "--feature-gates" flag: malformed pair, expect string=bool`);
    } else {
      problems.push(`missing bool value for ${name}`);
    }
  }
  return given;
}

function groupOf(name: GateName): string | undefined {
  return groupOfStage[upstreamGate(name).stage];
}

/** @returns the only value that is accepted; undefined if both are */
function lockOf(name: string): boolean | undefined {
  if (!isGateName(name)) {
    return removedGates[name]?.lockedTo;
  }
  const upstream = upstreamGate(name);
  return upstream.lockedSince === 'earlier' ? upstream.default : undefined;
}

function warningsOf(name: string, value: boolean, effect: string | undefined): readonly string[] {
  const setting = `feature gate ${name}=${value}`;
  const stage = isGateName(name) ? stageInWarning[upstreamGate(name).stage] : undefined;
  return [
    ...(stage === undefined ? [] : [`Setting ${stage} ${setting}. It will be removed in a future release.`]),
    ...(effect === undefined ? [] : [`${setting} ${effect}`]),
  ];
}

/** @returns undefined if the setting does what it does upstream */
function limitedEffect(daemon: string, name: string, value: boolean): string | undefined {
  if (Object.hasOwn(removedGates, name)) {
    return 'has no effect: Kubernetes has removed this gate, and refuses its name';
  }
  if (!isGateName(name)) {
    const members = gateNames().filter((each) => groupOf(each) === name && obeysGate(daemon, each));
    if (members.length > 0) {
      return `has an effect only on ${members.join(', ')}`;
    }
  } else if (gateTable[name].state === 'absent' && value) {
    const effect = obeysGate(daemon, name) ? "only lets the API server store the feature's data" : 'has no effect';
    return `${effect}: Wherry lacks this feature`;
  } else if (obeysGate(daemon, name)) {
    return undefined;
  }
  return lockOf(name) === undefined ? NO_EFFECT : undefined;
}

/** Every gate with its stage and whether the daemon has its feature, as the metric `kubernetes_feature_enabled` tells. */
export function gateStates(daemon: string, items: readonly string[]): readonly GateState[] {
  const read = readFeatureGates(daemon, items);
  const groups = Object.entries(groupOfStage).map(([stage, name]) => ({
    name,
    stage,
    isOn: read.given.get(name) === true,
  }));
  const states = gateNames().map((name) => {
    const { stage } = upstreamGate(name);
    return { name, stage: stage === 'GA' ? '' : stage, isOn: hasFeature(daemon, read, name) };
  });
  return [...groups, ...states];
}
