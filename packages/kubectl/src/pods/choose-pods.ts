// Upstream: GetFirstPod in k8s.io/kubectl/pkg/polymorphichelpers/helpers.go.
import type { ApiObject, LabelSelector, Pod } from '@wherry/api';
import { isPodTerminal, resources } from '@wherry/api';
import type { FileFlags } from '../command-line/flags.ts';
import { CommandError } from '../errors/command-error.ts';
import { distinctKind } from '../objects/kinds.ts';
import { scopeOf } from '../objects/manifest-mapping.ts';
import type { Target } from '../objects/targets.ts';
import { fetchTarget, resolveTargets } from '../objects/targets.ts';
import { selectorText } from '../printers/selector-text.ts';
import { deadlineAfter, pollUntilDeadline } from '../session/poll.ts';
import type { Session } from '../session/session.ts';
import type { PodOrder } from './pod-order.ts';

const POLL_MS = 250;

interface OwnerOfPods extends ApiObject {
  readonly spec?: { readonly selector?: LabelSelector | Readonly<Record<string, string>> };
}

/** The object of `web-1`, `pod/web-1`, `deploy/web` or `svc/web`. */
export async function podTarget(session: Session, args: readonly string[], flags: FileFlags = {}): Promise<Target> {
  const isPodName = args.length === 1 && args[0]?.includes('/') === false;
  const [target, ...more] = await resolveTargets(session, isPodName ? ['pods', ...args] : args, flags);
  if (target === undefined || more.length > 0) {
    throw new CommandError('expected exactly one pod, workload or service');
  }
  return target;
}

/** The pod itself, or the pods of a workload or Service with the best one first. Waits until there is one. */
export async function podsOf(
  session: Session,
  target: Target,
  order: PodOrder,
  { podRunningTimeout }: { readonly podRunningTimeout: string },
): Promise<readonly [Pod, ...Pod[]]> {
  const { resource, name, namespace } = target;
  const object = await fetchTarget(session, target);
  if (distinctKind(resource) === 'Pod') {
    return [object as Pod];
  }
  const labelSelector = selectorText((object as OwnerOfPods).spec?.selector);
  if (labelSelector === '') {
    throw new CommandError(`${resource.resource}/${name} selects no pods`);
  }
  const untilMs = deadlineAfter(session, podRunningTimeout);
  let pods: readonly Pod[] = [];
  await pollUntilDeadline(session, { everyMs: POLL_MS, untilMs }, async () => {
    pods = (await session.client.list(resources.pods, { ...scopeOf(namespace), labelSelector })).items;
    return pods.length > 0;
  });
  return pods.toSorted(order) as [Pod, ...Pod[]];
}

/** @param action for the message, such as `exec into` */
export function requireNotTerminal(pod: Pod, action: string): Pod {
  if (!isPodTerminal(pod)) {
    return pod;
  }
  throw new CommandError(`cannot ${action} a container in a completed pod; current phase is ${pod.status?.phase}`);
}
