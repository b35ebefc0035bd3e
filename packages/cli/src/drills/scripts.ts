// Runs a drill's scripts. They are arguments of a process, so no file or history of a machine has them.
import { stripVTControlCharacters } from 'node:util';
import { withTimeout } from '@wherry/client';
import { type Context, waitLimitMs } from '@wherry/clusters/home';
import { describeError, Failure } from '@wherry/kubectl/failure';
import type { DrillScript, DrillSign, DrillStep } from '@wherry/lab';
import type { MachineCluster } from '../machines/machine-cluster.ts';

/** A little more than the longest back-off of a container. */
const STEP_MS_MAX = 360_000;
/** The time limit for one attempt of an operation that is repeated. */
export const ATTEMPT_MS_MAX = 30_000;
/** How much longer than a script's own limit its machine may take to answer. */
const ANSWER_MS_MAX = 10_000;
const PAUSE_MS_MIN = 250;
const PAUSE_MS_MAX = 4_000;
/** The pause between two attempts is this share of the time so far, and the wait is at most that much too long. */
const PAUSE_SHARE = 0.1;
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
  const startedMs = clock.monotonicMs();
  for (;;) {
    const problem = await attempt().then(() => undefined, describeError);
    signal.throwIfAborted();
    const elapsedMs = clock.monotonicMs() - startedMs;
    if (problem === undefined || elapsedMs >= limitMs) {
      return problem;
    }
    await clock.sleep(Math.min(Math.max(PAUSE_SHARE * elapsedMs, PAUSE_MS_MIN), PAUSE_MS_MAX), signal);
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

/** A failure on some of the machines that were asked. */
export class MachinesFailure extends Failure {
  readonly machines: readonly string[];

  /** @param problems what is wrong, by the machine's name */
  constructor(problems: ReadonlyMap<string, string>) {
    super([...problems.values()].join('\n'));
    this.machines = [...problems.keys()];
  }
}

/**
 * Asks all machines at the same time.
 * @throws MachinesFailure if one has a problem
 */
export async function verifyEach(
  machines: readonly string[],
  findProblem: (machine: string) => Promise<string | undefined>,
): Promise<void> {
  const found = await Promise.all(
    machines.map((machine) => findProblem(machine).catch((error: unknown) => `${machine}: ${describeError(error)}`)),
  );
  const problems = new Map<string, string>();
  for (const [index, machine] of machines.entries()) {
    const problem = found[index];
    if (problem !== undefined) {
      problems.set(machine, problem);
    }
  }
  if (problems.size > 0) {
    throw new MachinesFailure(problems);
  }
}

/** @throws MachinesFailure with the end of its output, unless it succeeds on all its machines */
export function runScript(cluster: MachineCluster, { run, at }: DrillScript, limitMs = ATTEMPT_MS_MAX): Promise<void> {
  return verifyEach(at, async (machine) => {
    const { code, lines } = await execute(cluster, machine, run, limitMs);
    if (code === 0) {
      return undefined;
    }
    const end = code === TIMED_OUT ? 'timed out' : `failed with ${code}`;
    return `This ${end} on ${machine}:\n${run}\n${quote(lines)}`.trimEnd();
  });
}

/** @throws Failure if it fails, or is repeated and has not succeeded in time */
export async function runStep(cluster: MachineCluster, step: DrillStep): Promise<void> {
  const limitMs = stepLimitMs(cluster.context);
  if (!step.repeats) {
    return runScript(cluster, step, limitMs);
  }
  const problem = await lastingProblem(cluster.context, limitMs, () => runScript(cluster, step));
  if (problem !== undefined) {
    throw new Failure(problem);
  }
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
        if (line === undefined) {
          throw new Failure(quote(lines) || '(no output)');
        }
        seen = quote([line]);
      }
    });
    observations.push({ isSeen: problem === undefined, output: problem ?? seen });
  }
  return observations;
}
