// Upstream: pkg/controller/podgc/gc_controller.go.

import {
  ignoreErrors,
  isConflict,
  isNotFound,
  isPodTerminal,
  type Node,
  objectKey,
  type Pod,
  resources,
  type Stored,
} from '@wherry/api';
import { logPlan } from '@wherry/client';
import { logWait, pause } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import { forEachConcurrently } from '../../runtime/batches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { type PodGcAction, planPodGc } from './plan.ts';
import { NEXT_CHECK, QUARANTINE } from './waits.ts';

/** Pods of further namespaces are counted without that label. */
const COUNTED_NAMESPACES_MAX = 1_000;
/** A check takes time, so the quarantine is over at the second check after its start. */
const CHECK_MS = 1;

const deletedMessages: Partial<Record<PodGcAction['reason'], string>> = {
  orphaned: 'Forced deletion of orphaned Pod succeeded',
  unscheduled: 'Forced deletion of unscheduled terminating Pod succeeded',
};

export function startPodGc(context: ControllerContext): void {
  const { caches, clock, scope } = context;
  const nodes = caches.of(resources.nodes);
  /** For each missing node that a pod is bound to, when it was first missed (monotonic clock). */
  const missing = new Map<string, number>();
  const collect = podCollector(context);
  scope.run('pod garbage collector', async (signal) => {
    await context.controller.started([caches.pods, nodes], signal);
    do {
      try {
        const goneNodes = await findGoneNodes(context, missing, signal);
        const known = new Map<string, Stored<Node>>(nodes.list().map((node) => [node.metadata.name, node]));
        const terminatedMax = context.options.terminatedPodGcThreshold;
        const actions = planPodGc({ pods: caches.pods.list(), nodes: known, goneNodes, terminatedMax });
        for (const { pod } of actions) {
          logWaits(context, pod, known, missing);
        }
        const numPods = actions.filter(({ reason }) => reason === 'terminated').length;
        if (numPods > 0) {
          context.controller.logger.info({ numPods }, 'Garbage collecting pods');
        }
        await forEachConcurrently(actions, (action) => collect(action, signal));
      } catch (error) {
        if (signal.aborted) {
          return;
        }
        context.controller.logFailure('nodes', error);
      }
    } while (await pause(clock, NEXT_CHECK.ms + CHECK_MS, signal));
  });
}

function logWaits(
  { controller, logger, clock }: ControllerContext,
  pod: Stored<Pod>,
  nodes: ReadonlyMap<string, Stored<Node>>,
  missing: ReadonlyMap<string, number>,
): void {
  const nodeName = pod.spec?.nodeName ?? '';
  const subject = { controller: controller.name, key: objectKey(pod) };
  const missingMs = clock.monotonicMs() - (missing.get(nodeName) ?? clock.monotonicMs());
  const causes = [pod, nodes.get(nodeName)].flatMap((object) => object?.metadata.resourceVersion ?? []);
  logWait(logger, { ...subject, ...NEXT_CHECK, leftMs: -missingMs, causes });
  logWait(logger, { ...subject, ...QUARANTINE, ms: missingMs });
}

/** @returns a function that removes a pod and counts that. After a failure, the next period tries again. */
function podCollector(context: ControllerContext): (action: PodGcAction, signal: AbortSignal) => Promise<void> {
  const { metrics, controller } = context;
  const names = ['namespace', 'reason'];
  const attempts = metrics.counter('pod_gc_collector_force_delete_pods_total', 'Attempts to delete a pod', names);
  const errors = metrics.counter(
    'pod_gc_collector_force_delete_pod_errors_total',
    'Failed attempts to delete a pod',
    names,
  );
  const namespaces = new Set<string>();
  return async (action, signal) => {
    const { pod, reason } = action;
    const { namespace = '' } = pod.metadata;
    if (namespaces.size < COUNTED_NAMESPACES_MAX) {
      namespaces.add(namespace);
    }
    const labels = { namespace: namespaces.has(namespace) ? namespace : '', reason };
    attempts.inc(labels);
    try {
      await remove(context, action, signal);
    } catch (error) {
      if (signal.aborted || isNotFound(error) || isConflict(error)) {
        return;
      }
      errors.inc(labels);
      controller.logFailure(`${reason} ${objectKey(pod)}`, error);
    }
  };
}

async function findGoneNodes(
  context: ControllerContext,
  missing: Map<string, number>,
  signal: AbortSignal,
): Promise<ReadonlySet<string>> {
  const { caches, client, clock } = context;
  const nodes = caches.of(resources.nodes);
  const nowMs = clock.monotonicMs();
  const named = new Set(caches.pods.list().map((pod) => pod.spec?.nodeName ?? ''));
  named.delete('');
  for (const name of missing.keys()) {
    if (!named.has(name) || nodes.get(name) !== undefined) {
      missing.delete(name);
    }
  }
  for (const name of named) {
    if (nodes.get(name) === undefined && !missing.has(name)) {
      missing.set(name, nowMs);
    }
  }
  const gone = new Set<string>();
  for (const [name, sinceMs] of missing) {
    if (nowMs - sinceMs < QUARANTINE.ms) {
      continue;
    }
    const live = await client.get(resources.nodes, name, { signal }).catch(ignoreErrors(isNotFound));
    if (live === undefined) {
      gone.add(name);
    } else {
      missing.delete(name);
    }
  }
  return gone;
}

async function remove(context: ControllerContext, action: PodGcAction, signal: AbortSignal): Promise<void> {
  const { client, clock, controller, logger } = context;
  const { name, namespace = '', uid, generation: observedGeneration } = action.pod.metadata;
  const key = `pods/${objectKey(action.pod)}`;
  const fields = { pod: objectKey(action.pod) };
  controller.logger.info(fields, 'PodGC is force deleting Pod');
  if (!isPodTerminal(action.pod)) {
    const condition = action.disruption && {
      type: 'DisruptionTarget',
      status: 'True',
      observedGeneration,
      lastTransitionTime: rfc3339(clock.now()),
      ...action.disruption,
    };
    const status = {
      phase: 'Failed',
      observedGeneration,
      ...(condition !== undefined && { conditions: [condition] }),
    };
    const options = { namespace, subresource: 'status', type: 'strategic', signal } as const;
    await client.patch(resources.pods, name, { metadata: { uid }, status }, options);
  }
  await client.delete(resources.pods, name, { namespace, gracePeriodSeconds: 0, preconditions: { uid }, signal });
  const message = deletedMessages[action.reason];
  if (message !== undefined) {
    controller.logger.info(fields, message);
  }
  logPlan(logger, {
    controller: controller.name,
    key: objectKey(action.pod),
    inputs: [{ key: objectKey(action.pod), resourceVersion: action.pod.metadata.resourceVersion }],
    why: action.why,
    actions: [{ verb: 'force-delete', key }],
  });
}
