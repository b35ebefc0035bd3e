// Upstream: k8s.io/kubectl/pkg/cmd/run/run.go.
import { type ApiObject, isPodReady, isPodTerminal, objectKey, type Pod } from '@wherry/api';
import { unlessNotFound } from '@wherry/client';
import { type Context, outcomeOf } from '../../command-line/context.ts';
import { durationMs } from '../../command-line/durations.ts';
import { parseInteger } from '../../command-line/integers.ts';
import { parseLabelPairs, splitPair } from '../../command-line/label-pairs.ts';
import { CommandError } from '../../errors/command-error.ts';
import { deleteTarget, waitUntilGone } from '../../objects/deletion.ts';
import { nameOf, withGivenNamespace } from '../../objects/manifest-mapping.ts';
import { overridden } from '../../objects/patches.ts';
import { report } from '../../objects/report.ts';
import { createGenerated } from '../../objects/write.ts';
import { chooseContainer } from '../../pods/choose-container.ts';
import { watchPodUntil } from '../../pods/watch-pod.ts';
import { qualifiedName } from '../../printers/printer.ts';
import { type Session, withSession } from '../../session/session.ts';
import { attachOrLog } from '../exec/exec.ts';
import type { RunFlags } from './command.ts';

export async function run(context: Context, name: string, args: readonly string[], flags: RunFlags): Promise<void> {
  const isAttached = (flags.attach ?? flags.stdin) === true;
  if (flags.rm === true && !isAttached) {
    throw new CommandError('--rm should only be used for attached containers');
  }
  if (flags.tty === true && flags.stdin !== true) {
    throw new CommandError('-i/--stdin is required for containers with -t/--tty=true');
  }
  if (flags.expose === true && flags.port === undefined) {
    throw new CommandError('--port must be set when exposing a service');
  }
  if (!['Always', 'OnFailure', 'Never'].includes(flags.restart)) {
    throw new CommandError(`invalid restart policy: ${flags.restart}, valid values are: Always, OnFailure, Never`);
  }
  if (!['Always', 'IfNotPresent', 'Never', undefined].includes(flags.imagePullPolicy)) {
    throw new CommandError(
      `invalid image pull policy: ${flags.imagePullPolicy}, valid values are: Always, IfNotPresent, Never`,
    );
  }
  if (!/^[\w][\w.:/@+[\]-]*$/.test(flags.image)) {
    throw new CommandError(`invalid image name "${flags.image}": invalid reference format`);
  }
  if (isAttached && flags.dryRun !== 'none') {
    throw new CommandError('--dry-run can’t be used with attached containers options (--attach, --stdin, or --tty)');
  }
  await withSession(context, { ...flags, local: flags.dryRun === 'client' }, async (session) => {
    const create = async (object: ApiObject) => {
      const created = await createGenerated(session, flags, withGivenNamespace(session, object), 'wherry-run');
      return { ...created, namespace: created.object.metadata?.namespace, uid: created.object.metadata?.uid };
    };
    const pod = await create(overridden(buildPod(name, args, flags), flags));
    const services = flags.expose === true ? [await create(buildService(name, flags))] : [];
    const reported = isAttached ? [] : [pod, ...services];
    for (const { resource, object } of reported) {
      await report(context, flags, resource, object, 'created');
    }
    if (!isAttached) {
      return;
    }
    try {
      await attachOrPrintLogs(session, pod.object as Pod, flags);
    } finally {
      const toRemove = flags.rm === true ? [pod, ...services] : [];
      for (const one of toRemove) {
        const target = { ...one, name: nameOf(one.object) };
        // With a signal of its own, the request is also sent after Ctrl-C.
        await unlessNotFound(deleteTarget(session, target, { signal: new AbortController().signal }));
        if (flags.quiet !== true) {
          session.terminal.out(`${qualifiedName(one.resource)} "${target.name}" deleted`);
        }
        if (!session.signal.aborted) {
          await waitUntilGone(session, target, Number.POSITIVE_INFINITY);
        }
      }
    }
  });
}

function buildPod(name: string, args: readonly string[], flags: RunFlags): Pod {
  const commandOrArgs = args.length === 0 ? {} : flags.command === true ? { command: args } : { args };
  const variables = (flags.env ?? []).map(splitPair).map(([key, value]) => ({ name: key, value }));
  const container = {
    name,
    image: flags.image,
    ...commandOrArgs,
    ...(variables.length === 0 ? {} : { env: variables }),
    ...(flags.port === undefined ? {} : { ports: [{ containerPort: parseInteger('--port', flags.port) }] }),
    ...(flags.imagePullPolicy === undefined ? {} : { imagePullPolicy: flags.imagePullPolicy }),
    ...(flags.stdin === true ? { stdin: true, stdinOnce: flags.leaveStdinOpen !== true } : {}),
    ...(flags.tty === true ? { tty: true } : {}),
    ...(flags.privileged === true ? { securityContext: { privileged: true } } : {}),
  };
  const annotations = parseLabelPairs(flags.annotations ?? []);
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      labels: podLabels(name, flags),
      ...(Object.keys(annotations).length === 0 ? {} : { annotations }),
    },
    spec: { containers: [container], dnsPolicy: 'ClusterFirst', restartPolicy: flags.restart },
  } as Pod;
}

function podLabels(name: string, flags: RunFlags): Readonly<Record<string, string>> {
  return flags.labels === undefined ? { run: name } : parseLabelPairs(flags.labels);
}

function buildService(name: string, flags: RunFlags): ApiObject {
  const port = parseInteger('--port', flags.port ?? '');
  const ports = [{ port, protocol: 'TCP', targetPort: port }];
  const spec = { selector: podLabels(name, flags), ports };
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, labels: parseLabelPairs(flags.labels ?? []) },
    spec,
  } as ApiObject;
}

/** Attaches to the pod, or prints its log if it has already terminated. */
async function attachOrPrintLogs(session: Session, pod: Pod, flags: RunFlags): Promise<void> {
  const container = chooseContainer(pod, undefined, () => undefined);
  const waitUntil = (isDone: (pod: Pod) => boolean): Promise<Pod> => {
    const untilMs = session.clock.monotonicMs() + durationMs('--pod-running-timeout', flags.podRunningTimeout);
    return watchPodUntil(session, pod.metadata ?? {}, untilMs, isDone);
  };
  const started = await waitUntil((current) => isPodTerminal(current) || isPodReady(current));
  await attachOrLog(session, started, { ...flags, container, beginsWithLog: true }, isPodTerminal(started));
  if (flags.leaveStdinOpen === true) {
    return;
  }
  if (flags.restart === 'OnFailure') {
    await waitUntil(({ status }) => status?.phase === 'Succeeded');
  }
  if (flags.restart === 'Never') {
    propagateFailure(session, await waitUntil(isPodTerminal));
  }
}

/** Makes the exit code of a failed pod's first container this process's. */
function propagateFailure(session: Session, pod: Pod): void {
  if (pod.status?.phase !== 'Failed') {
    return;
  }
  const { exitCode = 0, reason = '', message = '' } = pod.status.containerStatuses?.[0]?.state?.terminated ?? {};
  if (exitCode === 0) {
    throw new CommandError(`pod ${objectKey(pod)} failed with unknown exit code`);
  }
  session.terminal.err(`pod ${objectKey(pod)} terminated (${reason})\n${message}`.trimEnd());
  outcomeOf(session).exitCode = exitCode;
}
