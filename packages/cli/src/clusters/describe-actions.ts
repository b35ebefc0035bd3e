import { assert, counted } from '@wherry/formats';
import { failureOptions } from '@wherry/presets';
import { CHANGED, type DaemonAction } from '../daemons/plan.ts';
import type { UpResult } from '../lifecycle/up/up.ts';
import type { ClusterConfig } from '../state/config.ts';

/** More daemons with the same reason are only counted. */
const NAMED_MAX = 3;
const verbs = { replace: 'restarted', resume: 'resumed', stop: 'stopped' } as const;

/** What `up` has done to the daemons: one line for all that had the same action for the same reason. */
export function describeActions({
  actions,
  before,
  config,
}: Omit<UpResult, 'nodes' | 'isNewCluster'>): readonly string[] {
  if (actions.length === 0) {
    return ['everything runs already'];
  }
  const started = actions.filter(({ kind }) => kind === 'start');
  const lines = started.length === 0 ? [] : [`${counted(started.length, 'daemon')} started`];
  const modes = before === undefined ? [] : modesOf(config).filter((mode) => !modesOf(before).includes(mode));
  const others = actions.filter((action) => action.kind !== 'start');
  for (const group of Map.groupBy(others, ({ kind, why }) => `${kind} ${why}`).values()) {
    lines.push(describeGroup(group, modes));
  }
  return lines;
}

/** The settings that change the flags of many daemons, as the flags of `up` that choose them. */
function modesOf(config: ClusterConfig): readonly string[] {
  return [
    failureOptions(config),
    `--profile ${config.profile}`,
    ...(config.faultInjection ? ['--enable-fault-injection'] : []),
    ...(config.bugs ?? []).map((bug) => `--bug ${bug}`),
  ];
}

function describeGroup(group: readonly Exclude<DaemonAction, { kind: 'start' }>[], modes: readonly string[]): string {
  const [first] = group;
  assert(first !== undefined, () => 'a group has an action');
  const names = group.map(({ running }) => running.record.spec.name);
  const daemons = names.length > NAMED_MAX ? counted(names.length, 'daemon') : names.join(', ');
  if (first.why === CHANGED && modes.length > 0) {
    return `restarted ${daemons} with ${modes.join(' ')}`;
  }
  return `${verbs[first.kind]} ${daemons}: ${first.why}`;
}
