// Upstream: k8s.io/kubectl/pkg/cmd/logs/logs.go.
import { isNotFound, type Pod, resources, StatusError } from '@wherry/api';
import { lines, objectPath } from '@wherry/client';
import type { Context } from '../../command-line/context.ts';
import { durationMs } from '../../command-line/durations.ts';
import { parseInteger } from '../../command-line/integers.ts';
import { CommandError } from '../../errors/command-error.ts';
import { describeError, Exit } from '../../errors/failure.ts';
import { chooseValidContainer } from '../../pods/choose-container.ts';
import { podsOf, podTarget } from '../../pods/choose-pods.ts';
import { forLogs } from '../../pods/pod-order.ts';
import { type Session, withSession } from '../../session/session.ts';
import { INTERRUPTED_EXIT_CODE } from '../../session/watch-until.ts';
import type { LogFlags } from './command.ts';

/** The default of --tail with a selector. */
const SELECTED_TAIL = '10';
const RETRY_MS = 1_000;
const NEWLINE = Uint8Array.of(0x0a);

interface Source {
  readonly pod: Pod;
  readonly container: string;
}

export function logs(
  context: Context,
  target: string | undefined,
  inline: string | undefined,
  given: LogFlags,
): Promise<void> {
  if (inline !== undefined && given.container) {
    throw new CommandError('only one of -c or an inline [CONTAINER] arg is allowed');
  }
  const flags = inline === undefined ? given : { ...given, container: inline };
  if (flags.allContainers === true && flags.container) {
    throw new CommandError(`--all-containers=true should not be specified with container name ${flags.container}`);
  }
  if (target !== undefined && flags.selector) {
    throw new CommandError('only a selector (-l) or a POD name is allowed');
  }
  if (target === undefined && !flags.selector) {
    throw new CommandError(
      "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command\nSee 'wherry logs -h' for help and examples",
    );
  }
  if (flags.since !== undefined && flags.sinceTime !== undefined) {
    throw new CommandError('at most one of `sinceTime` or `since` may be specified');
  }
  return withSession(context, flags, async (session) => {
    const pods = await findPods(session, target, flags);
    const [first] = pods;
    if (first === undefined) {
      context.terminal.err(`No resources found in ${session.namespace} namespace.`);
      return;
    }
    const all = target === undefined || flags.allPods === true;
    if (pods.length > 1 && !all) {
      context.terminal.err(`Found ${pods.length} pods, using pod/${first.metadata?.name}`);
    }
    const sources = (all ? pods : [first]).flatMap((pod) => logSources(context, pod, flags));
    await copyAll(session, sources, flags);
  });
}

/** Finds the pods. NotFound gets kubectl's message, which names the namespace. */
async function findPods(session: Session, target: string | undefined, flags: LogFlags): Promise<readonly Pod[]> {
  try {
    if (target !== undefined) {
      return await podsOf(session, await podTarget(session, [target]), forLogs, flags);
    }
    const labelSelector = flags.selector ?? '';
    return (await session.client.list(resources.pods, { namespace: session.namespace, labelSelector })).items;
  } catch (error) {
    if (!isNotFound(error)) {
      throw error;
    }
    const { message } = error as Error;
    throw new CommandError(`error from server (NotFound): ${message} in namespace "${session.namespace}"`, {
      cause: error,
    });
  }
}

async function copyAll(session: Session, sources: readonly Source[], flags: LogFlags): Promise<void> {
  const copy = (source: Source): Promise<void> =>
    copyLog(session, source, logPath(source, flags), flags).catch((error: unknown) => {
      if (session.signal.aborted) {
        throw new Exit(INTERRUPTED_EXIT_CODE);
      }
      if (flags.ignoreErrors !== true) {
        throw error;
      }
      session.terminal.out(`error: ${describeError(error)}`);
    });
  if (flags.follow !== true) {
    // Sequentially, so that each container's lines stay together.
    for (const source of sources) {
      await copy(source);
    }
    return;
  }
  const requestsMax = parseInteger('--max-log-requests', flags.maxLogRequests);
  if (sources.length > requestsMax) {
    throw new CommandError(
      `you are attempting to follow ${sources.length} log streams, but maximum allowed concurrency is ${requestsMax}, use --max-log-requests to increase the limit`,
    );
  }
  await Promise.all(sources.map((source) => untilServed(session, () => copy(source), flags)));
}

/** A container that has not started yet has no log, so `--follow` tries again each second. */
async function untilServed(session: Session, copy: () => Promise<void>, flags: LogFlags): Promise<void> {
  const { clock, signal, terminal } = session;
  const untilMs = clock.monotonicMs() + durationMs('--pod-running-timeout', flags.podRunningTimeout);
  for (;;) {
    try {
      return await copy();
    } catch (error) {
      if (!(error instanceof StatusError)) {
        throw error;
      }
      terminal.err(error.message);
    }
    if (clock.monotonicMs() + RETRY_MS > untilMs) {
      throw new CommandError('context deadline exceeded');
    }
    await clock.sleep(RETRY_MS, signal);
  }
}

function logSources(context: Context, pod: Pod, flags: LogFlags): readonly Source[] {
  if (flags.allContainers === true) {
    const { initContainers = [], containers = [], ephemeralContainers = [] } = pod.spec ?? {};
    return [...initContainers, ...containers, ...ephemeralContainers].map(({ name }) => ({ pod, container: name }));
  }
  return [{ pod, container: chooseValidContainer(pod, flags.container, (text) => context.terminal.err(text)) }];
}

function logPath({ pod, container }: Source, flags: LogFlags): string {
  const query = new URLSearchParams({ container });
  if (flags.follow === true) {
    query.set('follow', 'true');
  }
  if (flags.previous === true) {
    query.set('previous', 'true');
  }
  if (flags.timestamps === true) {
    query.set('timestamps', 'true');
  }
  if (flags.insecureSkipTlsVerifyBackend === true) {
    query.set('insecureSkipTLSVerifyBackend', 'true');
  }
  const tail = parseInteger('--tail', flags.tail ?? (flags.selector ? SELECTED_TAIL : '-1'));
  if (tail !== -1) {
    query.set('tailLines', String(tail));
  }
  if (tail < -1) {
    throw new CommandError('--tail must be greater than or equal to -1');
  }
  if (parseInteger('--limit-bytes', flags.limitBytes ?? '0') !== 0) {
    query.set('limitBytes', flags.limitBytes ?? '');
  }
  const sinceMs = durationMs('--since', flags.since ?? '0');
  if (sinceMs !== 0) {
    query.set('sinceSeconds', String(Math.ceil(sinceMs / 1000)));
  }
  if (flags.sinceTime !== undefined) {
    query.set('sinceTime', flags.sinceTime);
  }
  const { name = '', namespace } = pod.metadata ?? {};
  return `${objectPath(resources.pods, name, namespace, 'log')}?${query}`;
}

async function copyLog(session: Session, source: Source, path: string, flags: LogFlags): Promise<void> {
  const response = await session.client.raw({ method: 'GET', path, failsWhenBroken: true });
  const chunks = chunksOf(response.body);
  if (flags.prefix !== true && flags.allPods !== true) {
    for await (const chunk of chunks) {
      await session.terminal.write(chunk);
    }
    return;
  }
  const prefix = Buffer.from(`[pod/${source.pod.metadata?.name}/${source.container}] `);
  for await (const line of lines(withFinalNewline(chunks))) {
    await session.terminal.write(Buffer.concat([prefix, line, NEWLINE]));
  }
}

/** A log whose connection breaks is incomplete, which fails the command. */
async function* chunksOf(body: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  try {
    yield* body;
  } catch (cause) {
    throw cause instanceof CommandError ? cause : new CommandError('unexpected EOF', { cause });
  }
}

/** Keeps `lines` from dropping a last line that has no newline. */
async function* withFinalNewline(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let lastByte = NEWLINE[0];
  for await (const chunk of chunks) {
    lastByte = chunk.at(-1) ?? lastByte;
    yield chunk;
  }
  if (lastByte !== NEWLINE[0]) {
    yield NEWLINE;
  }
}
