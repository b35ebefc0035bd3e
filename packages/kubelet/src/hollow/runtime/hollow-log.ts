// The log of a simulated container.
import { type Clock, pause } from '@wherry/daemon';
import { rfc3339Micro } from '@wherry/formats';
import type { RuntimeContainer } from '../../runtime/plan/runtime-state.ts';
import type { LogOptions, PodIdentity } from '../../runtime/runtime.ts';

/** Poll interval of `logs --follow`. */
const FOLLOW_MS = 500;

export interface LogLine {
  readonly atMs: number;
  readonly text: string;
}

export interface ContainerLog {
  readonly lines: readonly LogLine[];
  /** The number of older lines that are no longer kept. */
  readonly dropped: number;
}

/** One line for the container's start and one for its exit. */
export function hollowLines(pod: PodIdentity, container: RuntimeContainer): readonly LogLine[] {
  if (container.startedAtMs === undefined) {
    return [];
  }
  const { name, image, startedAtMs, finishedAtMs, exitCode } = container;
  const subject = `container "${name}" of pod "${pod.namespace}/${pod.name}"`;
  const began = { atMs: startedAtMs, text: `hollow: simulated ${subject} started; image ${image} is not run` };
  if (finishedAtMs === undefined) {
    return [began];
  }
  return [began, { atMs: finishedAtMs, text: `hollow: simulated ${subject} ended with exit code ${exitCode ?? 0}` }];
}

/** @param read the log as it is now */
export async function* readLog(
  read: () => ContainerLog & { readonly isRunning: boolean },
  options: LogOptions | undefined,
  clock: Clock,
  signal: AbortSignal = new AbortController().signal,
): AsyncGenerator<Buffer> {
  const since = (line: LogLine) => options?.sinceMs === undefined || line.atMs >= options.sinceMs;
  const show = ({ atMs, text }: LogLine) =>
    Buffer.from(options?.timestamps === true ? `${rfc3339Micro(atMs)} ${text}\n` : `${text}\n`);
  let log = read();
  let shown = log.dropped + log.lines.length;
  const first = log.lines.filter(since);
  const tail = options?.tailLines;
  const start = tail === undefined ? 0 : Math.max(0, first.length - tail);
  yield* first.slice(start).map(show);
  while (options?.follow === true && log.isRunning && (await pause(clock, FOLLOW_MS, signal))) {
    log = read();
    const fresh = log.lines.slice(Math.max(0, shown - log.dropped));
    shown = log.dropped + log.lines.length;
    yield* fresh.map(show);
  }
}
