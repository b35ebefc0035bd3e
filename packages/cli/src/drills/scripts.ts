// Runs a drill's scripts. They are arguments of a process, so no file or history of a machine has them.
import { stripVTControlCharacters } from 'node:util';
import { withTimeout } from '@wherry/client';
import { describeError, Failure } from '@wherry/kubectl/failure';
import type { DrillScript, DrillSign, DrillStep } from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { waitLimitMs } from '../context/wait-limit.ts';
import type { MachineCluster } from '../machines/machine-cluster.ts';

/** A little more than the longest back-off of a container. */
const STEP_MS_MAX = 360_000;
/** For one run of what is repeated. */
export const ATTEMPT_MS_MAX = 30_000;
/** How much longer than a script's own limit its machine may take to answer. */
const ANSWER_MS_MAX = 10_000;
const FIRST_PAUSE_MS = 500;
const PAUSE_MS_MAX = 4_000;
const QUOTED_LINES_MAX = 6;
const QUOTED_LINE_CHARACTERS_MAX = 600;
const TIMED_OUT = 124;

const ETCD_PKI = '/etc/kubernetes/pki/etcd';

/** Precedes every script. */
export const ETCDCTL_EXPORTS = `export ETCDCTL_CACERT=${ETCD_PKI}/ca.crt ETCDCTL_CERT=${ETCD_PKI}/server.crt ETCDCTL_KEY=${ETCD_PKI}/server.key`;

export const stepLimitMs = (context: Context): number => waitLimitMs(context, STEP_MS_MAX);

/**
 * Repeats an attempt, at least once, until it does not throw.
 * @returns its last error if the time is over first
 */
export async function lastingProblem(
  { clock, signal }: Pick<Context, 'clock' | 'signal'>,
  limitMs: number,
  attempt: () => Promise<unknown>,
): Promise<string | undefined> {
  const deadlineMs = clock.monotonicMs() + limitMs;
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MAX)) {
    const problem = await attempt().then(() => undefined, describeError);
    signal.throwIfAborted();
    if (problem === undefined || clock.monotonicMs() >= deadlineMs) return problem;
    await clock.sleep(pauseMs, signal);
  }
}

async function execute(
  cluster: MachineCluster,
  machine: string,
  script: string,
  limitMs: number,
): Promise<{ readonly code: number; readonly lines: readonly string[] }> {
  const command = ['timeout', '--kill-after=2', String(limitMs / 1000), 'bash', '-ec'];
  const { code, stdout, stderr } = await withTimeout(cluster.context.clock, limitMs + ANSWER_MS_MAX, (signal) =>
    cluster.machine(machine).exec([...command, `${ETCDCTL_EXPORTS}; ${script}`], { signal }),
  );
  return { code, lines: `${stdout}\n${stderr}`.split('\n').filter((line) => line !== '') };
}

const quote = (lines: readonly string[]): string =>
  lines
    .slice(-QUOTED_LINES_MAX)
    .map((line) => stripVTControlCharacters(line).slice(0, QUOTED_LINE_CHARACTERS_MAX))
    .join('\n');

/** @throws Failure with the end of its output, unless it succeeds on all its machines */
export async function runScript(
  cluster: MachineCluster,
  { run, at }: DrillScript,
  limitMs = ATTEMPT_MS_MAX,
): Promise<void> {
  const outcomes = await Promise.all(at.map((machine) => execute(cluster, machine, run, limitMs)));
  for (const [index, { code, lines }] of outcomes.entries()) {
    if (code === 0) continue;
    const end = code === TIMED_OUT ? 'timed out' : `failed with ${code}`;
    throw new Failure(`This ${end} on ${at[index]}:\n${run}\n${quote(lines)}`.trimEnd());
  }
}

/** @throws Failure if it fails, or is repeated and has not succeeded in time */
export async function runStep(cluster: MachineCluster, step: DrillStep): Promise<void> {
  const limitMs = stepLimitMs(cluster.context);
  if (!step.repeats) return runScript(cluster, step, limitMs);
  const problem = await lastingProblem(cluster.context, limitMs, () => runScript(cluster, step));
  if (problem !== undefined) throw new Failure(problem);
}

export interface Observation {
  readonly isSeen: boolean;
  /** The line with the sign, or else the end of what the script printed. */
  readonly output: string;
}

/** The machines have the clock of the engine's host, which may not be this one. */
export async function machineTimeMs(cluster: MachineCluster): Promise<number> {
  return Number(await cluster.machine('control-plane-1').run(['date', '+%s%3N']));
}

/** Whether this is a line of a container's log file, written before that time. */
export function isLoggedBefore(line: string, timeMs: number): boolean {
  const timestamp = /^(\S+) std(?:out|err) [FP] /.exec(line)?.[1];
  return timestamp !== undefined && Date.parse(timestamp) < timeMs;
}

/**
 * Waits for one sign after the other. They share the time limit of one step.
 * @param faultAtMs what containers have logged earlier is no sign: a cluster's boot leaves many of the same warnings
 */
export async function observeSigns(
  cluster: MachineCluster,
  signs: readonly DrillSign[],
  faultAtMs: number,
): Promise<readonly Observation[]> {
  const { context } = cluster;
  const deadlineMs = context.clock.monotonicMs() + stepLimitMs(context);
  const observations: Observation[] = [];
  for (const { run, at, shows } of signs) {
    let seen = '';
    const problem = await lastingProblem(context, deadlineMs - context.clock.monotonicMs(), async () => {
      for (const machine of at) {
        const { lines } = await execute(cluster, machine, run, ATTEMPT_MS_MAX);
        const line = lines.findLast((each) => shows.test(each) && !isLoggedBefore(each, faultAtMs));
        if (line === undefined) throw new Failure(quote(lines) || '(no output)');
        seen = quote([line]);
      }
    });
    observations.push({ isSeen: problem === undefined, output: problem ?? seen });
  }
  return observations;
}
