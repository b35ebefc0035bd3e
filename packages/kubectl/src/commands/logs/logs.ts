// Upstream: k8s.io/kubectl/pkg/cmd/logs/logs.go.
import { isNotFound, type Pod, resources } from '@wherry/api';
import { lines, objectPath } from '@wherry/client';
import type { Context } from '../../command-line/context.ts';
import { durationMs } from '../../command-line/durations.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { CommandError } from '../../errors/command-error.ts';
import { chooseContainer } from '../../pods/choose-container.ts';
import { resolvePods } from '../../pods/choose-pods.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { LogFlags } from './command.ts';

/** The default of --tail with a selector. */
const SELECTED_TAIL = '10';

interface Source {
  readonly pod: Pod;
  readonly container: string;
}

export function logs(context: Context, target: string | undefined, flags: LogFlags): Promise<void> {
  if (target === undefined && flags.selector === undefined) {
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
    const all = flags.selector !== undefined || flags.allPods === true;
    if (pods.length > 1 && !all) context.terminal.err(`Found ${pods.length} pods, using pod/${first.metadata?.name}`);
    const sources = (all ? pods : [first]).flatMap((pod) => logSources(context, pod, flags));
    await copyAll(session, sources, flags);
  });
}

/** Finds the pods. NotFound gets kubectl's message, which names the namespace. */
async function findPods(session: Session, target: string | undefined, flags: LogFlags): Promise<readonly Pod[]> {
  try {
    return await resolvePods(session, target, flags.selector);
  } catch (error) {
    if (!isNotFound(error)) throw error;
    const { message } = error as Error;
    throw new CommandError(`error from server (NotFound): ${message} in namespace "${session.namespace}"`, {
      cause: error,
    });
  }
}

async function copyAll(session: Session, sources: readonly Source[], flags: LogFlags): Promise<void> {
  const errors = new ErrorReporter(session);
  const copy = (source: Source): Promise<unknown> =>
    flags.ignoreErrors === true
      ? errors.attempt(() => copyLog(session, source, flags))
      : copyLog(session, source, flags);
  if (flags.follow !== true) {
    // Sequentially, so that each container's lines stay together.
    for (const source of sources) await copy(source);
    return;
  }
  const requestsMax = Number(flags.maxLogRequests);
  if (sources.length > requestsMax) {
    throw new CommandError(
      `you are attempting to follow ${sources.length} log streams, but maximum allowed concurrency is ${requestsMax}, use --max-log-requests to increase the limit`,
    );
  }
  await Promise.all(sources.map(copy));
}

function logSources(context: Context, pod: Pod, flags: LogFlags): readonly Source[] {
  if (flags.allContainers === true) {
    const { initContainers = [], containers = [], ephemeralContainers = [] } = pod.spec ?? {};
    return [...initContainers, ...containers, ...ephemeralContainers].map(({ name }) => ({ pod, container: name }));
  }
  const { container } = flags;
  try {
    return [{ pod, container: chooseContainer(pod, container, (text) => context.terminal.err(text)) }];
  } catch (cause) {
    if (!(cause instanceof CommandError)) throw cause;
    throw new CommandError(`container ${container} is not valid for pod ${pod.metadata?.name}`, { cause });
  }
}

function logPath({ pod, container }: Source, flags: LogFlags): string {
  const query = new URLSearchParams({ container });
  if (flags.follow === true) query.set('follow', 'true');
  if (flags.previous === true) query.set('previous', 'true');
  if (flags.timestamps === true) query.set('timestamps', 'true');
  const tail = flags.tail ?? (flags.selector === undefined ? '-1' : SELECTED_TAIL);
  if (Number(tail) >= 0) query.set('tailLines', tail);
  if (flags.limitBytes !== undefined) query.set('limitBytes', flags.limitBytes);
  if (flags.since !== undefined)
    query.set('sinceSeconds', String(Math.ceil(durationMs('--since', flags.since) / 1000)));
  if (flags.sinceTime !== undefined) query.set('sinceTime', flags.sinceTime);
  const { name = '', namespace } = pod.metadata ?? {};
  return `${objectPath(resources.pods, name, namespace, 'log')}?${query}`;
}

async function copyLog(session: Session, source: Source, flags: LogFlags): Promise<void> {
  const path = logPath(source, flags);
  const isPrefixed = flags.prefix === true || flags.allPods === true;
  try {
    const response = await session.client.raw({ method: 'GET', path, signal: session.signal });
    if (!isPrefixed) for await (const chunk of response.body) await session.terminal.write(chunk);
    else {
      const prefix = Buffer.from(`[pod/${source.pod.metadata?.name}/${source.container}] `);
      for await (const line of lines(response.body)) {
        await session.terminal.write(Buffer.concat([prefix, line, Buffer.from('\n')]));
      }
    }
  } catch (error) {
    if (!session.signal.aborted) throw error;
    process.exitCode = 130;
  }
}
