import type { Clock } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { EXITED_MESSAGE } from '@wherry/presets';
import { levels } from '../process/log.ts';
import type { SimulatedProcess } from '../process/process.ts';

const READY_MS_MAX = 120_000;
/** A daemon may be unable to get ready until the user has started the next one. */
const ALONE_MS_MAX = 30_000;
const POLL_MS = 100;
const HEALTH_CHECK_MS_MAX = 12_000;
const ALARM = 'NOSPACE alarm';

interface LogRecord {
  readonly level: number;
  readonly msg?: string;
  readonly err?: { readonly message?: string };
}

/** The alarm is part of the store's data: neither waiting nor other flags end it. */
export class StoreAlarm extends Error {}

/** @throws StoreAlarm if one of the daemons reports it */
export async function checkAlarm(processes: readonly SimulatedProcess[]): Promise<void> {
  for (const process of processes) {
    const problem = await unreadiness(process);
    if (problem?.includes(ALARM) === true) {
      throw new StoreAlarm(problem);
    }
  }
}

/** Describes the end of a process in the words of its last error. */
function endOf({ name, log }: SimulatedProcess): string {
  const records = log.lines().map((line) => JSON.parse(line) as LogRecord);
  const own = records.filter(({ msg }) => msg !== EXITED_MESSAGE);
  const last = own.findLast(({ level }) => level >= levels.error) ?? own.at(-1);
  return `${name} has ended: ${last?.err?.message ?? last?.msg}`;
}

/** Why a daemon is not ready; undefined if it is. */
export async function unreadiness(process: SimulatedProcess): Promise<string | undefined> {
  const { name, host, state } = process;
  if (host === undefined) {
    return endOf(process);
  }
  if (state === 'paused') {
    return `${name} is paused`;
  }
  if (host.hasStarted === undefined) {
    return `${name} is starting`;
  }
  // A daemon that dies during its check never answers.
  const late = host.world.clock.sleep(HEALTH_CHECK_MS_MAX).then(() => ({ status: 0, body: 'no answer' }));
  const answer = await Promise.race([host.health?.answer('/readyz', true), late]);
  return answer === undefined || answer.status === 200 ? undefined : `${name} is not ready: ${answer.body}`;
}

/** Whether it runs, and waiting may make it ready. */
export async function isStarting(process: SimulatedProcess): Promise<boolean> {
  const problem = process.state === 'running' ? await unreadiness(process) : undefined;
  return problem !== undefined && !problem.includes(ALARM);
}

/** @throws Error at once if the daemon has ended */
export async function untilReady(clock: Clock, process: SimulatedProcess, givesUp = () => false): Promise<void> {
  // A process runs its first code in the next moment.
  await clock.sleep(0);
  await untilNoProblem(clock, async () => {
    const problem = process.host === undefined || givesUp() ? undefined : await unreadiness(process);
    return problem?.includes(ALARM) === true ? undefined : problem;
  });
  if (process.host === undefined) {
    throw new Error(await unreadiness(process));
  }
}

/** Implements `Cluster.untilHealthy`. */
export async function untilHealthy(
  clock: Clock,
  processes: readonly SimulatedProcess[],
  isWhole: boolean,
): Promise<readonly string[]> {
  const endMs = clock.now() + ALONE_MS_MAX;
  const problems: string[] = [];
  for (const process of processes) {
    await untilReady(clock, process, () => !isWhole && clock.now() > endMs);
    const problem = clock.now() > endMs ? await unreadiness(process) : undefined;
    if (problem !== undefined) {
      problems.push(problem);
    }
  }
  return problems;
}

/**
 * @param problem says what is still missing
 * @param needed if one of these has ended in the end, that is the cause
 * @throws Error after two minutes
 */
export async function untilNoProblem(
  clock: Clock,
  problem: () => Promise<string | undefined>,
  needed: readonly SimulatedProcess[] = [],
): Promise<void> {
  const endMs = clock.now() + READY_MS_MAX;
  for (;;) {
    const found = await problem().catch(messageOf);
    if (found === undefined) {
      return;
    }
    if (clock.now() > endMs) {
      const ended = needed.find(({ host }) => host === undefined);
      throw new Error(`The simulated cluster is not ready: ${ended === undefined ? found : endOf(ended)}`);
    }
    await clock.sleep(POLL_MS);
  }
}
