// Upstream: k8s.io/kubectl/pkg/cmd/run/run.go.

import { type ApiObject, type Pod, resources } from '@wherry/api';
import { objectPath, pollUntil } from '@wherry/client';
import { applyMergePatch, type Json, parseJson } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { durationMs } from '../../command-line/durations.ts';
import { parseLabelPairs } from '../../command-line/label-pairs.ts';
import { CommandError } from '../../errors/command-error.ts';
import { report } from '../../objects/report.ts';
import { waitUntilGone } from '../../objects/wait-for-deletion.ts';
import { writeOptions } from '../../objects/write.ts';
import { parseOutput } from '../../printers/printer.ts';
import { pollUntilDeadline } from '../../session/poll.ts';
import { type Session, withSession } from '../../session/session.ts';
import { parseInteger } from '../create/generators.ts';
import { attachTo } from '../exec/exec.ts';
import type { RunFlags } from './command.ts';

const POLL_MS = 200;

export async function run(context: Context, name: string, args: readonly string[], flags: RunFlags): Promise<void> {
  const isAttached = flags.attach === true || flags.stdin === true;
  if (flags.rm === true && !isAttached) throw new CommandError('--rm should only be used for attached containers');
  if (flags.tty === true && flags.stdin !== true)
    throw new CommandError('-i/--stdin is required for containers with -t/--tty=true');
  if (flags.expose === true && flags.port === undefined)
    throw new CommandError('--port must be set when exposing a service');
  if (!['Always', 'OnFailure', 'Never'].includes(flags.restart)) {
    throw new CommandError(`invalid restart policy: ${flags.restart}`);
  }
  if (isAttached && flags.dryRun !== 'none')
    throw new CommandError('--dry-run can’t be used with attached containers options (--attach, --stdin, or --tty)');
  await withSession(context, flags, async (session) => {
    const options = writeOptions(flags, session.namespace, 'wherry-run');
    if (flags.expose === true) {
      const service = buildService(name, flags);
      const created =
        flags.dryRun === 'client' ? service : await session.client.create(resources.services, service, options);
      await report(context, flags, await session.discovery.find('services'), created, 'created');
      if (parseOutput(flags.output).kind === 'yaml') context.terminal.out('---');
    }
    const desired = buildPod(name, args, flags);
    const pod = flags.dryRun === 'client' ? desired : await session.client.create(resources.pods, desired, options);
    if (isAttached) await attachOrPrintLogs(session, pod, flags);
    else await report(context, flags, await session.discovery.find('pods'), pod, 'created');
  });
}

function buildPod(name: string, args: readonly string[], flags: RunFlags): Pod {
  const commandOrArgs = args.length === 0 ? {} : flags.command === true ? { command: args } : { args };
  const variables = Object.entries(parseLabelPairs(flags.env ?? [])).map(([key, value]) => ({ name: key, value }));
  const container = {
    name,
    image: flags.image,
    ...commandOrArgs,
    ...(variables.length === 0 ? {} : { env: variables }),
    ...(flags.port === undefined ? {} : { ports: [{ containerPort: parseInteger('--port', flags.port) }] }),
    ...(flags.imagePullPolicy === undefined ? {} : { imagePullPolicy: flags.imagePullPolicy }),
    ...(flags.stdin === true ? { stdin: true, stdinOnce: true } : {}),
    ...(flags.tty === true ? { tty: true } : {}),
    ...(flags.privileged === true ? { securityContext: { privileged: true } } : {}),
  };
  const annotations = parseLabelPairs(flags.annotations ?? []);
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      labels: podLabels(name, flags),
      ...(Object.keys(annotations).length === 0 ? {} : { annotations }),
    },
    spec: { containers: [container], dnsPolicy: 'ClusterFirst', restartPolicy: flags.restart },
  } as Pod;
  return flags.overrides === undefined
    ? pod
    : (applyMergePatch(pod as Json, parseJson(flags.overrides) as Json) as Pod);
}

function podLabels(name: string, flags: RunFlags): Readonly<Record<string, string>> {
  return flags.labels === undefined ? { run: name } : parseLabelPairs(flags.labels);
}

function buildService(name: string, flags: RunFlags): ApiObject {
  const port = parseInteger('--port', flags.port ?? '');
  const ports = [{ port, protocol: 'TCP', targetPort: port }];
  const spec = { selector: podLabels(name, flags), ports };
  return { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec } as ApiObject;
}

/** Attaches to the pod, or prints its log if it has already terminated. */
async function attachOrPrintLogs(session: Session, pod: Pod, flags: RunFlags): Promise<void> {
  const { name = '', namespace, uid } = pod.metadata ?? {};
  const container = pod.spec?.containers[0]?.name ?? name;
  try {
    const started = await waitUntilStarted(session, pod, flags);
    if (started.status?.phase === 'Running') {
      await attachTo(session, started, { ...flags, container });
    } else {
      const path = `${objectPath(resources.pods, name, namespace, 'log')}?container=${encodeURIComponent(container)}`;
      const response = await session.client.raw({ method: 'GET', path });
      for await (const chunk of response.body) await session.terminal.write(chunk);
    }
    if (flags.restart === 'Never') await propagateExitCode(session, pod, container);
  } finally {
    if (flags.rm === true) {
      await session.client.delete(resources.pods, name, { namespace: namespace ?? '' });
      const resource = await session.discovery.find('pods');
      await waitUntilGone(session, { resource, namespace, name, uid }, Number.POSITIVE_INFINITY);
      if (flags.quiet !== true) session.terminal.out(`pod "${name}" deleted`);
    }
  }
}

async function waitUntilStarted(session: Session, pod: Pod, flags: RunFlags): Promise<Pod> {
  const untilMs = session.clock.monotonicMs() + durationMs('--pod-running-timeout', flags.podRunningTimeout);
  let current = pod;
  await pollUntilDeadline(session, { everyMs: POLL_MS, untilMs }, async () => {
    current = await session.client.get(resources.pods, pod.metadata?.name ?? '', { namespace: session.namespace });
    return (current.status?.phase ?? 'Pending') !== 'Pending';
  });
  return current;
}

/** Waits for the container to terminate, and makes its exit code this process's. */
async function propagateExitCode(session: Session, pod: Pod, container: string): Promise<void> {
  const { clock, signal } = session;
  let code: number | undefined;
  await pollUntil(clock, POLL_MS, signal, async () => {
    const { status } = await session.client.get(resources.pods, pod.metadata?.name ?? '', {
      namespace: session.namespace,
    });
    code = status?.containerStatuses?.find(({ name }) => name === container)?.state?.terminated?.exitCode;
    return code !== undefined;
  });
  if (code !== undefined && code !== 0) process.exitCode = code;
}
