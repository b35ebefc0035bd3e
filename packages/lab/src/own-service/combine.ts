// Makes one result of the runs of `own-service`.
import { omit, pick, sha256 } from '@wherry/formats';
import { isAsExpected } from '../run/evaluate.ts';
import type { ExpectationResult, RunResult } from '../run/result.ts';
import type { Assumptions } from '../workloads/assumptions.ts';
import { type Bounds, breachOf, describeBounds, hasBound, isShort } from '../workloads/bounds.ts';
import type { WorkloadResult } from '../workloads/harm.ts';
import type { LoadPlan } from '../workloads/plan-load.ts';
import { templateOf } from '../workloads/pod-templates.ts';
import { type Survey, type SurveyFault, type SurveyRow, surveyFaults, TIME_STEP_MS } from '../workloads/survey.ts';
import { podWebhooks } from '../workloads/webhook-cycles.ts';
import { assumptionsOf } from './assumed.ts';
import { labelOfObject } from './batches.ts';
import { adjustedOf, longestOf, type OwnService, WITH_ALL_NODES, WITHOUT_A_ZONE } from './experiments.ts';
import { findingsOfManifests, findingsOfRequests, findingsOfRoom } from './findings.ts';
import { NoAnswer } from './no-answer.ts';
import { budgetsOf, describeBudget, separationsOf } from './traits.ts';

/** What is needed of a run. Its timeline is in its own report. */
export type PartResult = Omit<RunResult, 'events' | 'writes' | 'traffic' | 'spans' | 'lanes' | 'curves'>;

export interface JudgedRun {
  readonly fault: SurveyFault;
  readonly result: PartResult;
  /** The results of the workloads that have met their worst case in this run. */
  readonly results: readonly WorkloadResult[];
}

interface Parts {
  readonly own: OwnService;
  readonly plan: LoadPlan;
  readonly notes: Assumptions;
  readonly room: PartResult;
  readonly runs: readonly JudgedRun[];
  readonly isGuest: boolean;
}

/** Upstream's --node-monitor-grace-period. */
const GRACE_MS = 50_000;

/** @throws NoAnswer if the run has not measured them */
export function workloadsOf({ expectations }: PartResult, name: string): readonly WorkloadResult[] {
  const { workloads, problem = 'the run did not get that far' } = expectations.find((each) => each.name === name) ?? {};
  if (workloads === undefined) {
    throw new NoAnswer(`"${name}" is not known: ${problem}`);
  }
  return workloads;
}

export function combine(parts: Parts): RunResult {
  const { own, plan, room, runs } = parts;
  const { bounds, zones } = own.settings;
  const all = [room, ...runs.map(({ result }) => result)];
  const rows = rowsOf(parts);
  const expectations = own.expect.map(({ name }) => expectationOf(name, rows, parts));
  const findings = [
    ...findingsOfRoom(rows, zones > 1 ? workloadsOf(room, WITHOUT_A_ZONE) : [], workloadsOf(room, WITH_ALL_NODES)),
    ...findingsOfManifests(plan.objects),
    ...findingsOfRequests(expectations),
  ];
  const survey: Survey = { rows, findings, ...bounds };
  const invariants = [
    ...Map.groupBy(
      all.flatMap((each) => each.invariants),
      ({ id }) => id,
    ).values(),
  ].flatMap(
    (same) => same.find((each) => !isAsExpected(each)) ?? same.find(({ unchecked }) => !unchecked) ?? same[0] ?? [],
  );
  const held = expectations.every((each) => each.held) && invariants.every(isAsExpected);
  const observed = [...new Set(all.flatMap(({ facts }) => facts?.observed ?? []))];
  const host = all.find((each) => each.host?.overloaded)?.host ?? room.host;
  return {
    ...pick(room, 'experiment', 'parameters', 'profile', 'seed', 'command', 'node', 'server', 'startedMs'),
    ...pick(room, 'simulated', 'failures', 'mitigations'),
    ...pick(own, 'title', 'description'),
    endedMs: room.startedMs + all.reduce((sum, { startedMs, endedMs }) => sum + endedMs - startedMs, 0),
    survey,
    assumptions: assumptionsOf({ ...parts, graceMs: countsGrace(room) ? GRACE_MS : undefined }),
    steps: all.flatMap(({ steps }) => steps),
    expectations,
    invariants,
    ...(room.facts && { facts: { steps: {}, expectations: {}, observed } }),
    held,
    verdict: verdictOf(held, bounds),
    ...(host && { host }),
    ...(room.trace && {
      trace: sha256(all.map(({ trace }) => trace).join())
        .toString('hex')
        .slice(0, room.trace.length),
    }),
    writes: { acknowledgedMs: [], failedMs: [], tookMs: [], failedAfterMs: [] },
    effects: [],
    faults: [],
    timers: [],
    observations: [],
    exits: [],
    outages: [],
    spans: [],
    lanes: [],
    events: [],
  };
}

function verdictOf(held: boolean, bounds: Bounds): RunResult['verdict'] {
  if (!held) {
    return 'failed';
  }
  return hasBound(bounds) ? 'passed' : 'measured';
}

/** The grace period is known only in a simulation with the upstream profile. */
const countsGrace = ({ simulated, profile }: PartResult): boolean => simulated === true && profile === 'upstream';

function rowsOf({ own, plan: { objects }, room, runs }: Parts): readonly SurveyRow[] {
  return objects.filter(templateOf).map((object) => {
    const workload = labelOfObject(object);
    const resultOf = (fault: SurveyFault): WorkloadResult =>
      withoutChance(measuredResult(workload, fault, runs), countsGrace(room), own.settings.patienceMs);
    const first = workloadsOf(room, WITH_ALL_NODES).find((each) => each.workload === workload);
    const webhooks = podWebhooks(objects)
      .filter(({ servers }) => servers.includes(object))
      .map(({ name, guarded }) => ({ name, guarded: guarded.filter((each) => each !== object).map(labelOfObject) }));
    return {
      workload,
      ...(first !== undefined &&
        first.after < first.wanted && { atFirst: withoutChance(first, false, own.settings.patienceMs) }),
      ...(webhooks.length > 0 && { webhooks }),
      budgets: budgetsOf(object, objects).map((budget) => describeBudget(budget, objects)),
      apart: separationsOf(object),
      drain: resultOf('drain'),
      death: resultOf('death'),
      zone: resultOf('zone'),
    };
  });
}

/** @throws NoAnswer if no run has measured it */
function measuredResult(workload: string, fault: SurveyFault, runs: readonly JudgedRun[]): WorkloadResult {
  const results = runs.filter((run) => run.fault === fault).flatMap((run) => run.results);
  const result = results.find((each) => each.workload === workload);
  if (result === undefined) {
    throw new NoAnswer(`No run has measured ${workload}`);
  }
  return result;
}

/** The moment of a node's last heartbeat, the names of pods and the length of a run say nothing about a workload. */
function withoutChance(result: WorkloadResult, hasGrace: boolean, patienceMs: number): WorkloadResult {
  const { withoutAnyMs, unnoticedMs, after, setback, causes } = result;
  const ms =
    hasGrace && unnoticedMs !== undefined && withoutAnyMs > 0 ? withoutAnyMs - unnoticedMs + GRACE_MS : withoutAnyMs;
  const told = causes.filter((cause) => /^(pod|its pods) /.test(cause));
  const needsCauses = setback?.kind === 'starting' || setback?.kind === 'not-created';
  return {
    ...omit(result, 'unnoticedMs', 'isSpared'),
    withoutAnyMs: after === 0 && result.wanted > 0 ? patienceMs : TIME_STEP_MS * Math.ceil(ms / TIME_STEP_MS),
    ...(result.wanted === 0 && { withoutAnyMs: 0 }),
    causes: needsCauses ? told.slice(0, 1).map((cause) => cause.replace(/^pod \S+/, 'a pod')) : [],
  };
}

/** The worst that a run has measured under this name. Its period has no times, since it stands for several runs. */
function expectationOf(name: string, rows: readonly SurveyRow[], parts: Parts): ExpectationResult {
  const all = [parts.room, ...parts.runs.map(({ result }) => result)].flatMap(({ expectations }) => expectations);
  const fault = surveyFaults.find((each) => longestOf(each) === name || adjustedOf(each) === name);
  const measured = all.filter((each) => each.name === (fault === undefined ? name : longestOf(fault)));
  const worst = fault === undefined ? worstOf(name, measured, rows, parts) : withoutPodOf(name, fault, rows, parts);
  const period = measured.find((each) => each.period !== undefined)?.period;
  return { ...worst, ...(period && { period: omit(period, 'fromMs', 'toMs') }) };
}

const unbounded = (name: string) => ({ name, wanted: '', upstream: '', source: '', held: true });

const notWithin = ({ own }: Parts) => ({ absence: { kind: 'not-within', ms: own.settings.patienceMs } }) as const;

function withoutPodOf(name: string, fault: SurveyFault, rows: readonly SurveyRow[], parts: Parts): ExpectationResult {
  const { bounds } = parts.own.settings;
  const isAdjusted = name === adjustedOf(fault);
  const workloads = isAdjusted
    ? rows.map((row) => row[fault])
    : rows.map(({ workload }) => measuredResult(workload, fault, parts.runs));
  const running = workloads.filter(({ wanted }) => wanted > 0);
  const isOver = running.every(({ after }) => after > 0);
  const value = isOver ? { observedMs: Math.max(0, ...running.map((each) => each.withoutAnyMs)) } : notWithin(parts);
  const bound = isAdjusted &&
    hasBound(bounds) && {
      wanted: `at most ${describeBounds(bounds)}`,
      held: workloads.every((each) => breachOf(each, bounds) === undefined),
    };
  return { ...unbounded(name), measure: 'workloads', ...value, workloads, ...bound };
}

function worstOf(
  name: string,
  measured: readonly ExpectationResult[],
  rows: readonly SurveyRow[],
  parts: Parts,
): ExpectationResult {
  // The wait for the pods also ends when no more of them can come.
  const isUnmet =
    surveyFaults.some((each) => name === `${each}: pods are back` && rows.some((row) => isShort(row[each]))) ||
    (name === 'all pods are ready at first' && rows.some(({ drain }) => drain.before < drain.wanted));
  if (isUnmet) {
    return { ...unbounded(name), measure: 'time', ...notWithin(parts) };
  }
  const sizeOf = ({ observedMs, observed, absence }: ExpectationResult) =>
    observedMs ?? observed ?? (absence?.kind === 'not-within' ? Number.MAX_VALUE : -1);
  return (
    measured.toSorted((a, b) => sizeOf(b) - sizeOf(a))[0] ?? {
      ...unbounded(name),
      measure: 'time',
      absence: { kind: 'not-measurable' },
    }
  );
}
