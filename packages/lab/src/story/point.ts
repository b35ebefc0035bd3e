import { isLimit } from '../faults/limits.ts';
import { describeObserved } from '../run/evaluate.ts';
import type { RunResult } from '../run/result.ts';
import type { Statement } from './statement.ts';
import type { Story } from './story.ts';

/** So many requests at once are an overload also without a limit. */
const FLOOD_REQUESTS = 100;
const FAULTS_NAMED_MAX = 3;

/**
 * What broke and why, in a few sentences. The experiment's summary is about a run that goes as expected, so any other
 * run is summed up from its record.
 */
export function pointOf(run: RunResult, { episodes }: Story): string {
  if (run.held && run.summary !== undefined) return run.summary;

  const statements = episodes.flatMap((episode) => episode.statements);
  const faults = statements.filter(({ phase }) => phase === 'fault').map(({ text }) => text);
  const fault = faults.length > FAULTS_NAMED_MAX ? 'Several faults follow each other.' : faults.join(' ');
  const felt = statements.filter(({ phase }) => phase === 'impact');
  const harms = felt.filter(({ isOverall }) => !isOverall);
  const impacts = (harms.length > 0 ? harms : felt).map(({ text }) => text);
  const consequences = run.held ? impacts.slice(0, 2) : [firstFailure(run), switchedOn(run)];
  return [fault, ...consequences].filter(Boolean).join(' ');
}

function firstFailure({ invariants, steps, expectations }: RunResult): string {
  const violated = invariants.find(({ problems, isViolationExpected }) => problems.length > 0 && !isViolationExpected);
  if (violated !== undefined) return `The cluster broke its promise that ${violated.what}.`;

  const step = steps.find(({ problem }) => problem !== undefined);
  if (step !== undefined)
    return `The run did not go as the experiment expects, and stopped at this step: ${step.what}.`;

  const missed = expectations.find(({ held }) => !held);
  if (missed === undefined) return 'The violation that the experiment expects did not occur.';
  return `The experiment expects ${missed.wanted} for “${missed.what}”, and this run had ${describeObserved(missed)}.`;
}

/** The likely reason why a run differs. */
function switchedOn({ bugs = [], mitigations = [] }: RunResult): string {
  const names = [...bugs.map((name) => `the bug ${name}`), ...mitigations.map((name) => `the mitigation ${name}`)];
  return names.length === 0 ? '' : `It ran with ${names.join(' and ')}.`;
}

/** The statement as a sentence that can stand without its lane. */
export function sentenceOf({ phase, lane, text }: Statement): string {
  const hasSubject =
    phase === 'fault' || ['lab', 'writes', 'reads', 'traffic'].includes(lane) || /^(The |Ready again)/.test(text);
  return hasSubject ? text : `${lane} ${text.charAt(0).toLowerCase()}${text.slice(1)}`;
}

/** What a run on Wherry's own processes says about overload. Undefined for any other run. */
export function overloadCaveat({ simulated, official, failures, outages, curves = [] }: RunResult): string | undefined {
  // The record of another Kubernetes has no `failures`.
  if (simulated || failures === undefined || official?.['kube-apiserver'] !== undefined) return undefined;

  const isLimited = outages.some(({ kind }) => isLimit(kind));
  const queues = curves.flatMap(({ kind, points }) => (kind === 'queue' ? points : []));
  if (!isLimited && queues.every(([, waiting]) => (waiting ?? 0) < FLOOD_REQUESTS)) return undefined;
  const instead = isLimited ? '--simulate or --official all' : '--official all';
  return `Wherry's processes do not have the costs of Kubernetes' programs, so this run does not show how Kubernetes behaves under overload. For that, use ${instead}.`;
}
