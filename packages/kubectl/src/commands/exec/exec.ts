// Upstream: k8s.io/kubectl/pkg/cmd/exec/exec.go, and cmd/attach/attach.go.
import { allContainers, type Pod, resources } from '@wherry/api';
import { objectPath } from '@wherry/client';
import { messageOf, rfc3339 } from '@wherry/formats';
import { type Context, outcomeOf } from '../../command-line/context.ts';
import { CommandError } from '../../errors/command-error.ts';
import { sendRaw } from '../../objects/write.ts';
import { chooseContainer, chooseValidContainer } from '../../pods/choose-container.ts';
import { podsOf, podTarget, requireNotTerminal } from '../../pods/choose-pods.ts';
import { forStreams } from '../../pods/pod-order.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { ExecFlags, TargetedExecFlags } from './command.ts';

export function exec(context: Context, words: readonly string[], flags: TargetedExecFlags): Promise<void> {
  const command = words.slice(flags.filename === undefined ? 1 : 0);
  if (command.length === 0) {
    throw new CommandError('you must specify at least one command for the container');
  }
  return withSession(context, flags, async (session) => {
    const pod = await runningPod(session, words.slice(0, -command.length), flags, 'exec into');
    const container = chooseValidContainer(pod, flags.container, noticePrinter(context, flags));
    await streamSession(session, pod, 'exec', { ...flags, container }, command);
  });
}

export function attach(context: Context, args: readonly string[], flags: TargetedExecFlags): Promise<void> {
  return withSession(context, flags, async (session) => {
    const pod = await runningPod(session, args, flags, 'attach to');
    const container = chooseContainer(pod, flags.container, noticePrinter(context, flags));
    await attachTo(session, pod, { ...flags, container });
  });
}

/** Attaches to a container's main process. A TTY is requested only if the container has one. */
async function attachTo(session: Session, pod: Pod, flags: ExecFlags): Promise<void> {
  const containers = [...allContainers(pod.spec), ...(pod.spec?.ephemeralContainers ?? [])];
  const containerSpec = containers.find(({ name }) => name === flags.container);
  const tty = flags.tty === true && containerSpec?.tty === true;
  if (flags.tty === true && !tty) {
    session.terminal.err(`Unable to use a TTY - container ${flags.container ?? ''} did not allocate one`);
  } else if (tty && flags.stdin === true && flags.quiet !== true) {
    session.terminal.err("If you don't see a command prompt, try pressing enter.");
  }
  await streamSession(session, pod, 'attach', { ...flags, tty }, []);
}

interface StartedFlags extends ExecFlags {
  readonly container: string;
  /** Whether what the container has written before the attach is printed first. */
  readonly beginsWithLog?: boolean;
}

/**
 * Attaches to a container that was just started. If it has ended, or ends before the attach, prints its log instead.
 */
export async function attachOrLog(session: Session, pod: Pod, flags: StartedFlags, hasEnded: boolean): Promise<void> {
  const { name = '', namespace } = pod.metadata ?? {};
  const query = new URLSearchParams({ container: flags.container });
  const printLog = () => sendRaw(session, 'GET', `${objectPath(resources.pods, name, namespace, 'log')}?${query}`, {});
  if (hasEnded) {
    return printLog();
  }

  if (flags.beginsWithLog === true) {
    try {
      await printLog();
      query.set('sinceTime', rfc3339(session.clock.now()));
    } catch (error) {
      session.signal.throwIfAborted();
      session.terminal.err(`warning: couldn't fetch pre-attach logs: ${messageOf(error)}`);
    }
  }
  try {
    await attachTo(session, pod, flags);
  } catch (error) {
    if (!(error instanceof CommandError) || session.signal.aborted) {
      throw error;
    }
    session.terminal.err(`warning: couldn't attach to pod/${name}, falling back to streaming logs: ${error.message}`);
    await printLog();
  }
}

function noticePrinter(context: Context, flags: ExecFlags): (text: string) => void {
  return (text) => {
    if (flags.quiet !== true) {
      context.terminal.err(text);
    }
  };
}

async function runningPod(
  session: Session,
  args: readonly string[],
  flags: TargetedExecFlags,
  action: string,
): Promise<Pod> {
  const [pod] = await podsOf(session, await podTarget(session, args, flags), forStreams, flags);
  return requireNotTerminal(pod, action);
}

async function streamSession(
  session: Session,
  pod: Pod,
  kind: 'exec' | 'attach',
  flags: ExecFlags,
  command: readonly string[],
): Promise<void> {
  const { container = '', stdin = false, tty = false, quiet = false, detachKeys } = flags;
  if (session.machine.streamContainer === undefined) {
    throw new CommandError(`${kind} cannot reach a container from here`);
  }
  const code = await session.machine.streamContainer(session, {
    kind,
    pod,
    container,
    command,
    stdin,
    tty,
    quiet,
    detachKeys,
  });
  if (code !== 0) {
    if (flags.quiet !== true) {
      session.terminal.err(`command terminated with exit code ${code}`);
    }
    outcomeOf(session).exitCode = code;
  }
}
