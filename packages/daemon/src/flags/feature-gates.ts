// Upstream: k8s.io/component-base/featuregate/feature_gate.go.

import { NOT_IMPLEMENTED } from './fixed-flags.ts';
import { knownGates } from './known-gates.ts';
import { parseBoolean } from './upstream-syntax.ts';

export interface FeatureGates {
  /** The gates that were named, with the last value of each. */
  readonly given: Readonly<Record<string, boolean>>;
  /** Those of the daemon's own gates that are off. */
  readonly disabled: ReadonlySet<string>;
  readonly warnings: readonly string[];
  readonly problems: readonly string[];
}

interface GateState {
  readonly name: string;
  readonly stage: string;
  readonly isOn: boolean;
}

const groups: Readonly<Record<string, string>> = { ALPHA: 'AllAlpha', BETA: 'AllBeta' };

function isEnabled(name: string, given: ReadonlyMap<string, boolean>): boolean | undefined {
  const gate = knownGates.get(name);
  return given.get(name) ?? given.get(groups[gate?.stage ?? ''] ?? '') ?? gate?.default;
}

/**
 * @param items each `Name=true` or `Name=false`; a later one wins
 * @param own the gates that this daemon acts on
 * @param isMap upstream's kubelet and proxy parse the flag as a map, with other messages
 * @param restricting by gate, the value with which upstream's program restricts something and this daemon does not
 */
export function readFeatureGates(
  items: readonly string[],
  own: readonly string[],
  isMap: boolean,
  restricting: Readonly<Record<string, boolean>> = {},
): FeatureGates {
  const given = new Map<string, boolean>();
  const problems: string[] = [];
  const warnings: string[] = [];
  for (const item of items) {
    // The API server, the scheduler and the controller-manager also take a gate with its component: `kube:Name=true`.
    const [, name = '', text] = /^\s*(?:kube:)?\s*(.*?)\s*(?:=\s*(.*?)\s*)?$/s.exec(item) ?? [];
    if (text === undefined)
      problems.push(
        isMap
          ? `invalid argument "${item}" for "--feature-gates" flag: malformed pair, expect string=bool`
          : `missing bool value for ${name}`,
      );
    else if (parseBoolean(text) !== undefined) given.set(name, parseBoolean(text) === true);
    else
      problems.push(
        `invalid value of ${name}${isMap ? ': ' : '='}${text}, err: strconv.ParseBool: parsing "${text}": invalid syntax`,
      );
  }
  for (const [name, value] of given) {
    const gate = knownGates.get(name);
    if (gate === undefined) problems.push(`unrecognized feature gate: ${name}`);
    else if (gate.isLocked && gate.default !== value)
      problems.push(`cannot set feature gate ${name} to ${value}, feature is locked to ${gate.default}`);
    else {
      const stage = { GA: 'GA', DEPRECATED: 'deprecated' }[gate.stage];
      if (stage)
        warnings.push(`Setting ${stage} feature gate ${name}=${value}. It will be removed in a future release.`);
      if (own.includes(name) || gate.isLocked) continue;
      const members = own.filter((each) => groups[knownGates.get(each)?.stage ?? ''] === name);
      const effect =
        members.length === 0
          ? 'has no effect: this daemon behaves the same with either value'
          : `has an effect only on ${members.join(', ')}`;
      warnings.push(`feature gate ${name}=${value} ${effect}`);
    }
  }
  for (const [name, value] of Object.entries(restricting)) {
    const gate = knownGates.get(name);
    // A group only counts where it changes the default, so that AllAlpha=false and AllBeta=true restrict nothing.
    const setter = given.has(name) || gate?.default === value ? name : (groups[gate?.stage ?? ''] ?? name);
    if (given.get(setter) !== value) continue;
    const source = setter === name ? '' : `, which ${setter}=${value} sets,`;
    problems.push(`feature gate ${name}=${value}${source} ${NOT_IMPLEMENTED}`);
  }
  return {
    given: Object.fromEntries(given),
    disabled: new Set(own.filter((name) => !isEnabled(name, given))),
    warnings,
    problems,
  };
}

/**
 * Every gate with its stage and value, as the metric `kubernetes_feature_enabled` has them.
 * @param items those of `--feature-gates`
 */
export function gateStates(items: readonly string[]): readonly GateState[] {
  const given = new Map(Object.entries(readFeatureGates(items, [], false).given));
  return [...knownGates]
    .filter(([, { stage }]) => stage !== 'REMOVED')
    .map(([name, { stage }]) => ({ name, stage: stage === 'GA' ? '' : stage, isOn: isEnabled(name, given) === true }));
}
