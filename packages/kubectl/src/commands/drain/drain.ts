// Upstream: k8s.io/kubectl/pkg/drain/drain.go.
import { type ApiObject, controllerOf, isNotFound, objectKey, type Pod, resources, StatusError } from '@wherry/api';
import { pollUntil } from '@wherry/client';
import { pause } from '@wherry/daemon';
import type { Context } from '../../command-line/context.ts';
import { type DryRun, dryRunSuffix, parseDryRun } from '../../command-line/dry-run.ts';
import { durationMs } from '../../command-line/durations.ts';
import { CommandError } from '../../errors/command-error.ts';
import { report } from '../../objects/report.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { DrainFlags } from './command.ts';
import { cordon, nodeNames } from './cordon.ts';
import { podDeleteStatus } from './filters.ts';

/** Interval between retries of an eviction that a PodDisruptionBudget blocks. */
const RETRY_MS = 5000;
const POLL_MS = 500;

/** Some pods cannot be deleted with the given flags. It has one line per reason. */
class UndeletablePodsError extends CommandError {
  readonly lines: readonly string[];

  constructor(lines: readonly string[]) {
    super(lines.length === 1 ? (lines[0] ?? '') : `[${lines.join(', ')}]`);
    this.lines = lines;
  }
}

export function drain(context: Context, names: readonly string[], flags: DrainFlags): Promise<void> {
  const timeoutMs = durationMs('--timeout', flags.timeout);
  const untilMs = timeoutMs > 0 ? context.clock.monotonicMs() + timeoutMs : Number.POSITIVE_INFINITY;
  return withSession(context, flags, async (session) => {
    const nodes = await nodeNames(session, 'drain', names, flags);
    for (const name of nodes) await cordon(context, session, name, true, flags);
    const pending = [...nodes];
    for (const name of nodes) {
      try {
        await drainOne(context, session, name, flags, untilMs);
        pending.shift();
        await report(context, flags, await session.discovery.find('nodes'), { metadata: { name } }, 'drained');
      } catch (error) {
        if (!(error instanceof CommandError)) throw error;
        context.terminal.err(
          `error: unable to drain node "${name}" due to error: ${error.message}, continuing command...`,
        );
        context.terminal.err(
          `There are pending nodes to be drained:\n${pending.map((pendingNode) => ` ${pendingNode}`).join('\n')}`,
        );
        for (const line of error instanceof UndeletablePodsError ? error.lines : [error.message])
          context.terminal.err(line);
        process.exitCode = 1;
        return;
      }
    }
  });
}

async function drainOne(
  context: Context,
  session: Session,
  node: string,
  flags: DrainFlags,
  untilMs: number,
): Promise<void> {
  const selector = flags.podSelector === undefined ? {} : { labelSelector: flags.podSelector };
  const { items } = await session.client.list(resources.pods, { fieldSelector: `spec.nodeName=${node}`, ...selector });
  const evictable = await podsToEvict(context, session, items, flags);
  const strategy = parseDryRun(flags.dryRun);
  const verb = flags.disableEviction === true ? 'deleting' : 'evicting';
  const started = evictable.map((pod) => {
    context.terminal.out(`${verb} pod ${objectKey(pod)}${dryRunSuffix(strategy)}`);
    return removePod(context, session, pod, flags, strategy, untilMs);
  });
  const results = await Promise.allSettled(started);
  const failures = results.filter((result) => result.status === 'rejected').map(({ reason }) => reason as unknown);
  if (failures.length > 0) {
    const texts = failures.map((error) => (error instanceof Error ? error.message : String(error)));
    throw new CommandError(texts.length === 1 ? (texts[0] ?? '') : `[${texts.join(', ')}]`, { cause: failures[0] });
  }
}

/** @throws CommandError listing every pod that cannot be deleted with these flags */
async function podsToEvict(
  context: Context,
  session: Session,
  pods: readonly Pod[],
  flags: DrainFlags,
): Promise<readonly Pod[]> {
  const missing = await missingDaemonSets(session, pods);
  const options = {
    ignoreDaemonSets: flags.ignoreDaemonsets === true,
    deleteEmptyDirData: flags.deleteEmptydirData === true,
    force: flags.force === true,
    skipWaitSeconds: Number(flags.skipWaitForDeleteTimeout),
    nowMs: context.clock.now(),
    ownerExists: (pod: Pod) => !missing.has(controllerOf(pod.metadata)?.uid ?? ''),
  };
  const warnings = new Map<string, string[]>();
  const errors = new Map<string, string[]>();
  const evictable: Pod[] = [];
  const note = (notes: Map<string, string[]>, text: string, pod: Pod) =>
    notes.set(text, [...(notes.get(text) ?? []), objectKey(pod)]);
  for (const pod of pods) {
    const decision = podDeleteStatus(pod, options);
    if (decision.kind === 'refuse') note(errors, decision.reason, pod);
    else if (decision.warning !== undefined) note(warnings, decision.warning, pod);
    if (decision.kind === 'evict') evictable.push(pod);
  }
  if (errors.size > 0) {
    throw new UndeletablePodsError([...errors].map(([text, keys]) => `${text}: ${keys.join(', ')}`));
  }
  if (warnings.size > 0) {
    const texts = [...warnings].map(([text, keys]) => `${text}: ${keys.join(', ')}`);
    context.terminal.err(`Warning: ${texts.join('; ')}`);
  }
  return evictable;
}

/** UIDs of DaemonSets that pods still reference but that no longer exist. */
async function missingDaemonSets(session: Session, pods: readonly Pod[]): Promise<ReadonlySet<string>> {
  const missing = new Set<string>();
  for (const { metadata } of pods) {
    const owner = controllerOf(metadata);
    if (owner?.kind !== 'DaemonSet') continue;
    try {
      await session.client.get(resources.daemonsets, owner.name, { namespace: metadata?.namespace ?? '' });
    } catch (error) {
      if (!isNotFound(error)) throw error;
      missing.add(owner.uid);
    }
  }
  return missing;
}

async function removePod(
  context: Context,
  session: Session,
  pod: Pod,
  flags: DrainFlags,
  strategy: DryRun,
  untilMs: number,
): Promise<void> {
  if (strategy === 'client') return;
  const { name = '', namespace = '', uid } = pod.metadata ?? {};
  const { clock, signal } = context;
  const checkDeadline = (): void => {
    if (clock.monotonicMs() >= untilMs) {
      throw new CommandError(
        `error when waiting for pod "${name}" in namespace "${namespace}" to terminate: global timeout reached: ${flags.timeout}`,
      );
    }
  };
  for (;;) {
    try {
      await requestRemoval(session, pod, flags, strategy === 'server');
      break;
    } catch (error) {
      if (isNotFound(error)) return;
      if (!(error instanceof StatusError) || error.reason !== 'TooManyRequests') throw error;
      context.terminal.err(
        `error when evicting pods/"${name}" -n "${namespace}" (will retry after 5s): ${error.message}`,
      );
      if (!(await pause(clock, RETRY_MS, signal))) signal.throwIfAborted();
      checkDeadline();
    }
  }
  if (strategy === 'server') return;
  const done = await pollUntil(clock, POLL_MS, signal, async () => {
    try {
      const current = await session.client.get(resources.pods, name, { namespace });
      if (current.metadata?.uid !== uid) return true;
    } catch (error) {
      if (isNotFound(error)) return true;
      throw error;
    }
    checkDeadline();
    return false;
  });
  if (!done) signal.throwIfAborted();
  context.terminal.out(`pod/${name} ${flags.disableEviction === true ? 'deleted' : 'evicted'}`);
}

async function requestRemoval(session: Session, pod: Pod, flags: DrainFlags, dryRun: boolean): Promise<void> {
  const { name = '', namespace = '' } = pod.metadata ?? {};
  const seconds = Number(flags.gracePeriod);
  const grace = seconds < 0 ? {} : { gracePeriodSeconds: seconds };
  if (flags.disableEviction === true) {
    await session.client.delete(resources.pods, name, { namespace, ...grace, dryRun });
    return;
  }
  const eviction = {
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { name, namespace },
    deleteOptions: grace,
  } as ApiObject;
  await session.client.create<ApiObject>(resources.pods, eviction, {
    namespace,
    name,
    subresource: 'eviction',
    dryRun,
  });
}
