// Upstream: k8s.io/kubectl/pkg/drain/drain.go.

import {
  type ApiObject,
  controllerOf,
  isNamespaceTerminating,
  isNotFound,
  isTooManyRequests,
  objectKey,
  type Pod,
  resources,
} from '@wherry/api';
import { unlessNotFound } from '@wherry/client';
import { declareWait } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { dryRunSuffix } from '../../command-line/dry-run.ts';
import { durationMs } from '../../command-line/durations.ts';
import { parseInteger } from '../../command-line/integers.ts';
import { CommandError } from '../../errors/command-error.ts';
import { report } from '../../objects/report.ts';
import { deadlineAfter } from '../../session/poll.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { DrainFlags } from './command.ts';
import { cordon, nodeNames } from './cordon.ts';
import { isTerminatingTooLong, podDeleteStatus } from './filters.ts';
import { type DrainClients, drainClients, requestLimitOf } from './request-limit.ts';

interface DrainSession extends Session {
  readonly clients: DrainClients;
}

/** Interval between retries of an eviction that a PodDisruptionBudget blocks. */
const EVICTION_RETRY = declareWait({
  id: 'drain-retry',
  ms: 5_000,
  upstream: { source: 'staging/src/k8s.io/kubectl/pkg/cmd/drain/drain.go, EvictErrorRetryDelay', length: '5 s' },
  standing: {
    kind: 'unchecked',
    why: "Experiments run Wherry's commands, also on the official programs, so none of them measures kubectl.",
  },
});

const DELETION_POLL = declareWait({
  id: 'drain-poll',
  ms: 1_000,
  upstream: { source: 'staging/src/k8s.io/kubectl/pkg/drain/drain.go, waitForDelete', length: 'every second' },
  standing: {
    kind: 'unchecked',
    why: "Experiments run Wherry's commands, also on the official programs, so none of them measures kubectl.",
  },
});

/** Several errors in one message, as Go's `Aggregate` prints them. */
const aggregate = (texts: readonly string[]): string => (texts.length === 1 ? texts.join() : `[${texts.join(', ')}]`);

/** Some pods cannot be deleted with the given flags. It has one line per reason. */
class UndeletablePodsError extends CommandError {
  readonly lines: readonly string[];

  constructor(lines: readonly string[]) {
    super(aggregate(lines));
    this.lines = lines;
  }
}

export function drain(context: Context, names: readonly string[], flags: DrainFlags): Promise<void> {
  parseInteger('--grace-period', flags.gracePeriod);
  durationMs('--timeout', flags.timeout);
  const limit = requestLimitOf(flags.kubeApiQps);
  return withSession(context, flags, async (opened) => {
    const session = { ...opened, clients: drainClients(opened, limit) };
    const nodes = await nodeNames(session, 'drain', names, flags);
    for (const name of nodes) {
      await cordon(session, name, true, flags);
    }
    const pending: string[] = [];
    const problems: string[] = [];
    for (const name of nodes) {
      try {
        await drainOne(session, name, flags);
        await report(context, flags, await session.discovery.find('nodes'), { metadata: { name } }, 'drained');
      } catch (error) {
        if (!(error instanceof CommandError)) {
          throw error;
        }
        context.terminal.err(
          `error: unable to drain node "${name}" due to error: ${error.message}, continuing command...`,
        );
        pending.push(` ${name}`);
        problems.push(...(error instanceof UndeletablePodsError ? error.lines : [error.message]));
      }
    }
    if (pending.length > 0) {
      throw new CommandError(['There are pending nodes to be drained:', ...pending, ...problems].join('\n'), {
        plain: true,
      });
    }
  });
}

async function drainOne(session: DrainSession, node: string, flags: DrainFlags): Promise<void> {
  const selector = flags.podSelector === undefined ? {} : { labelSelector: flags.podSelector };
  const { items } = await session.clients.core.list(resources.pods, {
    fieldSelector: `spec.nodeName=${node}`,
    ...selector,
  });
  const evictable = await podsToEvict(session, items, flags);

  const untilMs = deadlineAfter(session, flags.timeout);
  const results = await Promise.allSettled(evictable.map((pod) => removePod(session, pod, flags, untilMs)));
  session.signal.throwIfAborted();
  const failures = results.filter((result) => result.status === 'rejected').map(({ reason }) => reason as unknown);
  if (failures.length > 0) {
    const texts = failures.map(messageOf);
    throw new CommandError(aggregate(texts), { cause: failures[0] });
  }
}

/** @throws CommandError listing every pod that cannot be deleted with these flags */
async function podsToEvict(session: DrainSession, pods: readonly Pod[], flags: DrainFlags): Promise<readonly Pod[]> {
  const orphans = await orphanedDaemonPods(session, pods);
  const options = {
    ignoreDaemonSets: flags.ignoreDaemonsets === true,
    deleteEmptyDirData: flags.deleteEmptydirData === true,
    force: flags.force === true,
    skipWaitSeconds: parseInteger('--skip-wait-for-delete-timeout', flags.skipWaitForDeleteTimeout),
    nowMs: session.clock.now(),
    ownerExists: (pod: Pod) => !orphans.has(pod),
  };
  const warnings = new Map<string, string[]>();
  const errors = new Map<string, string[]>();
  const evictable: Pod[] = [];
  const note = (notes: Map<string, string[]>, text: string, pod: Pod) =>
    notes.set(text, [...(notes.get(text) ?? []), objectKey(pod)]);
  for (const pod of pods) {
    const decision = podDeleteStatus(pod, options);
    if (decision.kind === 'refuse') {
      note(errors, decision.reason, pod);
    } else if (decision.warning !== undefined) {
      note(warnings, decision.warning, pod);
    }
    if (decision.kind === 'evict') {
      evictable.push(pod);
    }
  }
  if (errors.size > 0) {
    throw new UndeletablePodsError([...errors].map(([text, keys]) => `${text}: ${keys.join(', ')}`));
  }
  if (warnings.size > 0) {
    const texts = [...warnings].map(([text, keys]) => `${text}: ${keys.join(', ')}`);
    session.terminal.err(`Warning: ${texts.join('; ')}`);
  }
  return evictable;
}

/** The pods whose DaemonSet no longer exists. */
async function orphanedDaemonPods(session: DrainSession, pods: readonly Pod[]): Promise<ReadonlySet<Pod>> {
  const orphans = new Set<Pod>();
  for (const pod of pods) {
    const owner = controllerOf(pod.metadata);
    if (owner?.kind !== 'DaemonSet') {
      continue;
    }
    const scope = { namespace: pod.metadata?.namespace ?? '' };
    if (!(await unlessNotFound(session.clients.apps.get(resources.daemonsets, owner.name, scope)))) {
      orphans.add(pod);
    }
  }
  return orphans;
}

async function removePod(session: DrainSession, pod: Pod, flags: DrainFlags, untilMs: number): Promise<void> {
  if (flags.dryRun === 'client') {
    return session.terminal.out(`evicting pod ${objectKey(pod)} (dry run)`);
  }
  const exists = await evictWithRetries(session, pod, flags, untilMs);
  if (!exists || flags.dryRun === 'server') {
    return;
  }
  const { name = '', namespace = '' } = pod.metadata ?? {};
  await waitUntilRemoved(session, pod, flags, untilMs).catch((cause: unknown) => {
    const subject = `pod "${name}" in namespace "${namespace}"`;
    throw new CommandError(`error when waiting for ${subject} to terminate: ${messageOf(cause)}`, { cause });
  });
}

/** @returns false if the pod is already gone */
async function evictWithRetries(session: DrainSession, pod: Pod, flags: DrainFlags, untilMs: number): Promise<boolean> {
  const { name = '', namespace = '', deletionTimestamp } = pod.metadata ?? {};
  const failure = `error when evicting pods/"${name}" -n "${namespace}"`;
  for (;;) {
    if (flags.disableEviction !== true) {
      session.terminal.out(`evicting pod ${objectKey(pod)}${dryRunSuffix(flags.dryRun)}`);
    }
    try {
      await requestRemoval(session, pod, flags);
      return true;
    } catch (cause) {
      if (isNotFound(cause)) {
        return false;
      }
      // A terminating namespace accepts no Eviction, but its pods are deleted with it.
      if (isNamespaceTerminating(cause) && deletionTimestamp !== undefined) {
        return true;
      }
      if (!isTooManyRequests(cause) && !isNamespaceTerminating(cause)) {
        throw new CommandError(`${failure}: ${messageOf(cause)}`, { cause });
      }
      session.terminal.err(`${failure} (will retry after 5s): ${messageOf(cause)}`);
    }
    await session.clock.sleep(EVICTION_RETRY.ms, session.signal);
    if (session.clock.monotonicMs() >= untilMs) {
      throw new CommandError(`${failure}: global timeout reached: ${flags.timeout}`);
    }
    const current = await unlessNotFound(session.clients.core.get(resources.pods, name, { namespace }));
    if (current === undefined) {
      return false;
    }
    if (current.metadata.deletionTimestamp !== undefined) {
      return true;
    }
  }
}

async function waitUntilRemoved(session: DrainSession, pod: Pod, flags: DrainFlags, untilMs: number): Promise<void> {
  const { name = '', namespace = '', uid } = pod.metadata ?? {};
  const { clock, signal, terminal } = session;
  const skipWaitSeconds = Number(flags.skipWaitForDeleteTimeout);
  for (;;) {
    const askedMs = clock.monotonicMs();
    const current = await unlessNotFound(session.clients.core.get(resources.pods, name, { namespace }));
    if (current === undefined || current.metadata.uid !== uid) {
      return terminal.out(`pod/${name} ${flags.disableEviction === true ? 'deleted' : 'evicted'}`);
    }
    if (isTerminatingTooLong(current, { skipWaitSeconds, nowMs: clock.now() })) {
      return terminal.out(`pod "${name}" has DeletionTimestamp older than ${skipWaitSeconds} seconds, skipping`);
    }
    if (clock.monotonicMs() >= untilMs) {
      throw new CommandError('context deadline exceeded');
    }
    // The wait for the request limit counts towards the period.
    await clock.sleep(Math.max(0, askedMs + DELETION_POLL.ms - clock.monotonicMs()), signal);
  }
}

async function requestRemoval(session: DrainSession, pod: Pod, flags: DrainFlags): Promise<void> {
  const dryRun = flags.dryRun === 'server';
  const { name = '', namespace = '' } = pod.metadata ?? {};
  const seconds = Number(flags.gracePeriod);
  const grace = seconds < 0 ? {} : { gracePeriodSeconds: seconds };
  if (flags.disableEviction === true) {
    await session.clients.core.delete(resources.pods, name, { namespace, ...grace, dryRun });
    return;
  }
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace }, deleteOptions: grace };
  await session.clients.policy.create<ApiObject>(resources.pods, eviction, { subresource: 'eviction', dryRun });
}
