// The hazards of a survey: one sentence each, with its cause, and the worst first.
import { formatDuration } from '@wherry/formats';
import { someOf } from '../workloads/assumptions.ts';
import { breachOf, isDaemonSet, isShort } from '../workloads/bounds.ts';
import type { WorkloadResult } from '../workloads/harm.ts';
import { isLasting, type Setback } from '../workloads/setback.ts';
import { type Survey, type SurveyRow, surveyFaults } from '../workloads/survey.ts';

/** The worst severity comes first. The findings are printed before the hazards of the last severity. */
const severities = [
  'never ready',
  'webhook',
  'gone',
  'blocks',
  'most gone',
  'outage',
  'drain outage',
  'fewer',
  'unprotected',
] as const;

interface Hazard {
  readonly severity: (typeof severities)[number];
  /** Decides within a severity: the larger comes first. */
  readonly size: number;
  /** The sentence without its subject. */
  readonly text: string;
}

const events = { drain: 'a drain', death: 'a dead node', zone: 'a lost zone' } as const;

/** The scheduler's reasons, and what they mean. */
const reasons: readonly (readonly [RegExp, string])[] = [
  [
    /PersistentVolume's node affinity|volume node affinity|no available volume zone/,
    'its volume cannot move to a node that would take it',
  ],
  [/ReadWriteOncePod/, 'another pod has its ReadWriteOncePod claim'],
  [/unbound .*PersistentVolumeClaims|persistent volumes to bind/, 'its claim gets no volume'],
  [/anti-affinity/, 'a required anti-affinity leaves no node for another pod'],
  [/match pod affinity/, 'no node meets its required pod affinity'],
  [/topology spread/, 'its spread constraint with DoNotSchedule allows no other node'],
  [/free ports/, 'its host port is taken on every node'],
];

/** What no node has enough of, by the scheduler's reason. */
export const lackedResources = (reason: string): readonly string[] => [
  ...(reason.match(/(?<=Insufficient )[\w-]+/g) ?? []),
  ...(reason.includes('Too many pods') ? ['room for pods'] : []),
];

/** Workloads with the same hazard share its sentence. */
export function hazardsOf({ rows, findings }: Survey): readonly string[] {
  const nameOf = shortNames(rows);
  const all = rows.flatMap((row) =>
    [...hazardsOfRow(row), ...hazardsOfWebhooks(row, nameOf)].map((hazard) => ({
      ...hazard,
      name: nameOf(row.workload),
    })),
  );
  const sorted = all.sort((a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity) || b.size - a.size);
  const sentences = (some: typeof all) =>
    [...Map.groupBy(some, ({ text }) => text)].map(([text, same]) => {
      const names = same.map(({ name }) => name);
      const subject = names.length === 1 ? names[0] : `Each of ${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
      return `${subject} ${text}.`;
    });
  return [
    ...sentences(sorted.filter(({ severity }) => severity !== 'unprotected')),
    ...findings,
    ...sentences(sorted.filter(({ severity }) => severity === 'unprotected')),
  ];
}

/** One line for each workload that breaks its bound. */
export function breachesOf(survey: Survey): readonly string[] {
  return survey.rows.flatMap((row) => {
    const told = surveyFaults.flatMap((fault) => {
      const breach = breachOf(row[fault], survey);
      return breach === undefined ? [] : `${breach} ${fault === 'drain' ? 'in' : 'after'} ${events[fault]}`;
    });
    return told.length === 0 ? [] : `${row.workload} ${told.join(', and ')}`;
  });
}

/** A workload's name alone, unless another has it too. */
function shortNames(rows: readonly SurveyRow[]): (workload: string) => string {
  const short = (workload: string) => workload.slice(workload.indexOf('/') + 1);
  const byName = Map.groupBy(rows, ({ workload }) => short(workload));
  return (workload) => (byName.get(short(workload))?.length === 1 ? short(workload) : workload);
}

function hazardsOfRow(row: SurveyRow): readonly Hazard[] {
  const { wanted, before } = row.death;
  if (wanted === 0) {
    return [];
  }
  // What a fault has done to it since is not why it lacked pods before.
  const why = causeOf(row.atFirst ?? row.death, row);
  if (before === 0) {
    return [{ severity: 'never ready', size: 0, text: `gets no ready pod even without a fault: ${why}` }];
  }
  const incomplete = `gets only ${before} of its ${wanted} pods ready even without a fault: ${why}`;
  return [
    ...(before < wanted ? [{ severity: 'fewer', size: Number.MAX_VALUE, text: incomplete } as const] : []),
    ...hazardsOfLosses(row),
    ...hazardsOfDrain(row),
    ...hazardsOfPreference(row),
  ];
}

/** While nobody serves a webhook that fails closed, one workload's outage spreads to all that lose a pod. */
function hazardsOfWebhooks(row: SurveyRow, nameOf: (workload: string) => string): readonly Hazard[] {
  const faults = surveyFaults.filter((fault) => row[fault].before > 0 && row[fault].fewest === 0);
  const when = new Intl.ListFormat('en', { type: 'disjunction' }).format(faults.map((fault) => events[fault]));
  return (faults.length === 0 ? [] : (row.webhooks ?? [])).map(({ name, guarded }) => {
    const such = guarded.length === 0 ? '' : `, such as one of ${someOf(guarded.map(nameOf))},`;
    const text = `serves the webhook "${name}", which fails closed. When ${when} takes its last pod, no pod that the webhook covers${such} can be created until it is back`;
    return { severity: 'webhook', size: guarded.length, text };
  });
}

/** The runs have room for every preference, and a user's cluster may not. */
function hazardsOfPreference(row: SurveyRow): readonly Hazard[] {
  const texts = {
    death: 'has only a preference to keep its pods apart, so they can share a node where room is short',
    zone: 'has only a preference to keep its pods in different zones, so they can share one where room is short',
  };
  const fault = (['death', 'zone'] as const).find((each) => row[each].fewest > 0 && row.apart[each] === 'preferred');
  return fault === undefined || isDaemonSet(row) ? [] : [{ severity: 'unprotected', size: 0, text: texts[fault] }];
}

/** A node and a zone with one outcome share a sentence. */
function hazardsOfLosses(row: SurveyRow): readonly Hazard[] {
  const told = (fault: 'death' | 'zone', event: string) => hazardOfLoss(row, fault, event) ?? [];
  const isSame = hazardOfLoss(row, 'death', '')?.text === hazardOfLoss(row, 'zone', '')?.text;
  return isSame
    ? [told('death', 'a dead node or a lost zone')].flat()
    : [told('death', events.death), told('zone', events.zone)].flat();
}

function hazardOfLoss(row: SurveyRow, fault: 'death' | 'zone', event: string): Hazard | undefined {
  const result = row[fault];
  const { before, fewest, after, withoutAnyMs, setback } = result;
  const isOver = setback !== undefined && isLasting(setback);
  const cause = causeOf(result, row);
  const premise = premiseOf(
    row,
    row.death.fewest === 0 || (fault === 'zone' && fewest === row.death.fewest) ? 'death' : fault,
  );
  const time = formatDuration(withoutAnyMs);
  if (after === 0) {
    const outcome = isOver ? `does not return from ${event}` : `is not back ${time} after ${event}`;
    return { severity: 'gone', size: Number(fault === 'death'), text: `${premise}, and ${outcome}: ${cause}` };
  }
  const rest = isShort(result) ? `${isOver ? 'stays' : 'is still'} at ${after}: ${cause}` : undefined;
  if (fewest === 0) {
    const text = `${premise}, and is without a pod for ${time} (adjusted) after ${event}${rest ? `, and then ${rest}` : ''}`;
    return { severity: 'outage', size: withoutAnyMs, text };
  }
  const losesMost = before - fewest > 1 && 2 * fewest <= before && !isDaemonSet(row);
  if (!losesMost && rest === undefined) {
    return undefined;
  }
  const keeps = `keeps ${losesMost ? `only ${fewest}` : `${fewest} of ${before} pods`} after ${event}`;
  const text = `${losesMost ? `${premise}, and ` : ''}${keeps}${rest ? `, ${isOver ? 'for good' : 'to the end'}: ${cause}` : ''}`;
  return { severity: losesMost && rest !== undefined ? 'most gone' : 'fewer', size: (before - fewest) / before, text };
}

/** Why one fault can take all its pods, or most. */
function premiseOf(row: SurveyRow, fault: 'death' | 'zone'): string {
  const { wanted, before } = row[fault];
  if (row.workload.startsWith('Pod ')) {
    return 'is a single pod';
  }
  if (isDaemonSet(row)) {
    return `runs ${fault === 'death' ? 'on one node' : 'in one zone'} only`;
  }
  if (before === 1) {
    return wanted === 1 ? 'has one replica' : 'has one ready pod';
  }
  if (row.apart[fault] === 'none') {
    return `has ${before} replicas that nothing keeps ${fault === 'death' ? 'apart' : 'in different zones'}`;
  }
  return `has ${before} replicas whose rules let them share a ${fault === 'death' ? 'node' : 'zone'}`;
}

function hazardsOfDrain(row: SurveyRow): readonly Hazard[] {
  const { drain, budgets } = row;
  const { before, fewest, after, withoutAnyMs, setback } = drain;
  const cause = causeOf(drain, row);
  const hazards: Hazard[] = [];
  const isHeld = setback?.kind === 'blocks-drain' || setback?.kind === 'slows-drain';
  if (isHeld) {
    const blocks = setback.kind === 'blocks-drain';
    hazards.push({
      severity: 'blocks',
      size: Number(blocks),
      text: `${blocks ? 'blocks' : 'holds up'} the drain of its node: ${cause}`,
    });
  }
  const budget = budgets.length === 0 ? 'no budget' : `the budget ${budgets.join(' and ')}`;
  const premise = before === 1 ? premiseOf(row, 'death') : `has ${before} replicas and ${budget}`;
  if (after === 0 && !isHeld) {
    hazards.push({ severity: 'gone', size: 2, text: `${premise}, and does not return from a drain: ${cause}` });
  } else if (fewest === 0) {
    const text = `${premise}, and is without a pod for ${formatDuration(withoutAnyMs)} (adjusted) in a drain`;
    hazards.push({ severity: 'drain outage', size: withoutAnyMs, text });
  } else if (before - fewest > 1 && 2 * fewest <= before) {
    const text = `${premise}, and keeps only ${fewest} in a drain, which evicts more before the first is back`;
    hazards.push({ severity: 'fewer', size: (before - fewest) / before, text });
  } else if (budgets.length === 0 && !isDaemonSet(row)) {
    const text = 'has no budget, so only the pace of a drain keeps it from evicting all its pods';
    hazards.push({ severity: 'unprotected', size: 1, text });
  }
  return hazards;
}

function causeOf({ setback, causes, before }: WorkloadResult, { budgets }: SurveyRow): string {
  const known: Setback = setback ?? { kind: 'not-created' };
  switch (known.kind) {
    case 'not-replaced':
      return "a StatefulSet waits until someone deletes the dead node's pod by force, or the Node";
    case 'no-controller':
      return 'nothing replaces a pod without a controller';
    case 'tolerates':
      return `it tolerates an unreachable node ${known.seconds === undefined ? 'for ever' : `for ${known.seconds}s`}`;
    case 'attached':
      return 'its volume stays attached to the dead node until someone deletes the old pod by force, and for six more minutes';
    case 'unschedulable':
      return causeOfPending(known.reason);
    case 'blocks-drain':
      return budgets.length > 1
        ? 'a pod with more than one budget cannot be evicted'
        : `with ${before} ready ${before === 1 ? 'pod' : 'pods'}, its budget ${budgets[0]} allows no eviction`;
    case 'slows-drain':
      return 'its pods take longer to move than "patience" allows';
    case 'starting':
      return causes[0] ?? 'a pod is still starting';
    case 'not-created':
      return causes[0] ?? 'its pods are not created';
  }
}

function causeOfPending(reason: string): string {
  const lacked = lackedResources(reason);
  const found = [
    ...reasons.filter(([pattern]) => pattern.test(reason)).map(([, meaning]) => meaning),
    ...(lacked.length > 0 ? [`no node has enough ${lacked.join(' and ')} free`] : []),
  ];
  return found.length > 0 ? found.join(', and ') : 'no node that is there meets its node selector or affinity';
}
