// What a study's results are results of, and the command that would show how far they hold for Kubernetes.

import { type Basis, type Experiment, REDACTED, refusalOn, type StudyPlan, settingText } from '@wherry/lab';
import type { FailureSettings } from '@wherry/presets';
import { shellWord } from '../../host/shell-quote.ts';
import type { Clusters } from '../../lab-host/lab-context.ts';
import type { RunFlags } from '../../lab-host/run-flags.ts';

/** With fewer seeds on each side, a comparison cannot show that two studies agree. */
const CHECK_SEEDS = 6;

export interface BasisRequest {
  /** The experiment's name or file as given on the command line. */
  readonly name: string;
  readonly flags: RunFlags;
  readonly plan: StudyPlan;
  /** The experiment has the study's first values, and the failure settings of the cluster that it runs on. */
  readonly experiment: Experiment;
  /** Whether the file itself says `failures: mitigated`. */
  readonly isMitigatedInFile: boolean;
}

export function basisFor(
  clusters: Clusters,
  { name, flags, plan, experiment, isMitigatedInFile }: BasisRequest,
): Basis {
  const command = (...words: readonly string[]) => ['wherry', 'lab', 'run', name, ...words].map(shellWord).join(' ');
  const set = (parameter: string, values: readonly string[]) => {
    const isSecret = experiment.secretParameters?.includes(parameter);
    return ['--set', `${parameter}=${isSecret ? REDACTED : listOf(parameter, values)}`];
  };
  const asUpstream = isMitigatedInFile ? ['--failures', 'upstream'] : [];
  const components = clusters.officialOf(flags);
  if (clusters.officialOf({ official: 'all' }).every((each) => components.includes(each))) {
    return { kind: 'official' };
  }
  if (hasMitigations(experiment.cluster)) {
    const sets = plan.settings.flatMap((each) => set(each.name, each.values));
    const find = flags.find === undefined ? [] : ['--find', flags.find];
    const words = [...(flags.simulate ? ['--simulate'] : []), ...asUpstream, ...sets, ...find];
    // A mitigation that the file names would stay on.
    const isCured = flags.mitigation !== undefined || experiment.cluster.failures === 'mitigated';
    return { kind: 'mitigated', ...(isCured && { command: command(...words, '--seeds', String(plan.seeds.length)) }) };
  }

  const choices = experiment.cluster.nodes > 0 ? ['all,kubelet', 'all'] : ['all'];
  const official = choices.find((choice) => obstacleOf(clusters, experiment, choice) === undefined);
  if (official === undefined) {
    return { kind: 'upstream', obstacle: `${obstacleOf(clusters, experiment, 'all')}.` };
  }
  const words = [
    ...['--official', official],
    ...asUpstream,
    ...(flags.profile === 'upstream' ? [] : ['--profile', flags.profile]),
    ...plan.settings.flatMap((each) => set(each.name, endsOf(plan, each.name))),
  ];
  return { kind: 'upstream', command: command(...words, '--seeds', String(CHECK_SEEDS)) };
}

const hasMitigations = ({ failures, mitigations = [] }: FailureSettings): boolean =>
  failures === 'mitigated' || mitigations.length > 0;

/** The first and the last value of a list or a range. */
function endsOf({ combinations }: StudyPlan, name: string): readonly string[] {
  return [...new Set([combinations[0], combinations.at(-1)].flatMap((values) => values?.[name] ?? []))];
}

function listOf(name: string, values: readonly string[]): string {
  return values.map((value) => settingText(name, value).slice(name.length + 1)).join();
}

/** Why the official programs cannot play it even for root on Linux. */
function obstacleOf(clusters: Clusters, experiment: Experiment, official: string): string | undefined {
  const refusal = refusalOn('processes', experiment);
  if (refusal !== undefined) {
    return refusal.split('\n')[0];
  }
  return clusters.officialObstacle(experiment, official);
}
