// What a run has done to the user's objects and clients.
import { omit } from '@wherry/formats';
import { isLimit } from '../faults/limits.ts';
import type { PlayedRun } from '../run/played-run.ts';
import { effectKinds, type RunResult } from '../run/result.ts';
import { listed } from '../story/bands.ts';
import { trafficStatements } from '../story/impact.ts';
import { lastStepEndMs, mainPeriod } from '../story/marked-steps.ts';
import { counted, isWithin, type Period, roughly } from '../story/statement.ts';
import { countsAsReady } from '../workloads/pod-templates.ts';
import { causingStep, isChange } from './causing-step.ts';
import { type Finding, overlapMs, withoutDefault } from './finding.ts';
import { heldNamespaces, lostEndpoints } from './other-objects.ts';
import { OwnObjects } from './own-objects.ts';
import { disruptionsOf, failureOf, restartsOf } from './pods.ts';
import { refusalsIn } from './refusals.ts';
import { rolloutsOf } from './rollouts.ts';
import { shortfallOf } from './shortfalls.ts';

/** The least grave ones are left out. */
const EFFECTS_MAX = 50;

/** @param run with the causes of its events */
export function withEffects(run: PlayedRun): RunResult {
  const { result } = run;
  const whole = mainPeriod(result);
  // The faults end after the last step, and what follows from that is the lab's doing.
  const own = new OwnObjects(run, { ...whole, toMs: Math.min(whole.toMs, lastStepEndMs(result) + 1) });
  const ofWorkloads = workloadFindings(own, result);
  const findings = [
    ...refusalsIn(result.events, own.main),
    ...trafficFindings(result, own.main),
    ...clientFindings(run, own.main),
    ...ofWorkloads,
    ...lostEndpoints(own),
    ...heldNamespaces(own),
    ...(ofWorkloads.length === 0 && !result.endsBroken ? unharmed(own) : []),
  ];
  const rank = ({ kind }: Finding) => effectKinds.indexOf(kind);
  const gravestFirst = findings.toSorted((a, b) => rank(a) - rank(b) || b.toMs - b.fromMs - (a.toMs - a.fromMs));
  const effects = gravestFirst.slice(0, EFFECTS_MAX).map((finding) => ({
    ...omit(finding, 'object', 'refuser'),
    ...(finding.kind !== 'none' && causingStep(finding, run)),
  }));
  const steps = result.steps.map((step, index) => {
    const played = run.steps[index];
    return played !== undefined && isChange(played) ? { ...step, isChange: true as const } : step;
  });
  return { ...result, steps, effects };
}

function workloadFindings({ workloads, main }: OwnObjects, { outages, steps }: RunResult): readonly Finding[] {
  const faultsMs = [
    ...outages.filter(({ kind }) => !isLimit(kind)).map(({ fromMs }) => fromMs),
    ...steps.filter(({ phase }) => phase === 'fault').map(({ startedMs }) => startedMs),
  ].filter((atMs) => isWithin(main, atMs));
  const brokenMs = faultsMs.length === 0 ? main.fromMs : Math.min(...faultsMs);
  return workloads.flatMap((workload) => [
    ...[shortfallOf(workload, outages, main, brokenMs)].filter((finding) => finding !== undefined),
    ...rolloutsOf(workload, main),
    ...disruptionsOf(workload, main),
    ...restartsOf(workload, main),
    ...failureOf(workload, main),
  ]);
}

function trafficFindings(result: RunResult, main: Period): readonly Finding[] {
  const [felt] = trafficStatements(result, main);
  if (felt === undefined) {
    return [];
  }
  const toMs = result.traffic?.failedMs.findLast((atMs) => isWithin(main, atMs)) ?? felt.atMs;
  return [{ kind: felt.isOverall ? 'none' : 'traffic', text: felt.text, fromMs: felt.atMs, toMs }];
}

function clientFindings({ clientOutcomes }: PlayedRun, main: Period): readonly Finding[] {
  return [...clientOutcomes].flatMap(([name, outcomes]): readonly Finding[] => {
    const sent = outcomes.filter(({ atMs }) => isWithin(main, atMs));
    const failedMs = sent.flatMap(({ atMs, tookMs }) => (tookMs === undefined ? atMs : [])).sort((a, b) => a - b);
    const [fromMs] = failedMs;
    const toMs = failedMs.at(-1);
    if (fromMs === undefined || toMs === undefined) {
      return [];
    }
    const within = failedMs.length === 1 ? '' : `, within ${roughly(toMs - fromMs)}`;
    const text = `${failedMs.length} of ${counted(sent.length, 'request')} of the clients "${name}" failed${within}.`;
    return [{ kind: 'clients', text, fromMs, toMs }];
  });
}

/** Said only of workloads that had a ready pod to lose. */
function unharmed({ workloads, main }: OwnObjects): readonly Finding[] {
  const running = workloads.filter(
    ({ kind, pods }) =>
      kind !== 'Job' && pods.flat().some((each) => countsAsReady(each.object) && overlapMs(each, main) > 0),
  );
  const text = `${listed(running.map(({ label }) => withoutDefault(label)))} never fell short of ready pods.`;
  return running.length === 0 ? [] : [{ kind: 'none', text, ...main }];
}
