// What keeps a workload from having all its pods, by the state of those pods.
import { claimNameOf, controllerOf, isPodReady, isPodTerminal, type Pod, tolerates } from '@wherry/api';
import { unschedulableReason } from '../steps/obstacles.ts';

export type Setback =
  /** A pod of a StatefulSet is still on a dead node. */
  | { readonly kind: 'not-replaced' }
  | { readonly kind: 'no-controller' }
  /** A pod on a dead node is not evicted yet. Without `seconds` it never will be. */
  | { readonly kind: 'tolerates'; readonly seconds?: number }
  /** A new pod waits for a volume that a pod on a dead node has. */
  | { readonly kind: 'attached' }
  /** @property reason the scheduler's */
  | { readonly kind: 'unschedulable'; readonly reason: string }
  /** A drain gave up, because no pod could be evicted, or because the evictions took too long. */
  | { readonly kind: 'blocks-drain' | 'slows-drain' }
  | { readonly kind: 'starting' }
  /** The workload has too few pods, and none of them tells why. */
  | { readonly kind: 'not-created' };

const UNREACHABLE = { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' } as const;

/** All pods at one time, and the nodes that are dead then. */
export interface Scene {
  readonly pods: readonly Pod[];
  readonly lost: ReadonlySet<string>;
}

/** Returns a setback for each pod that is missed or hindered, the most telling first. */
export function setbacksOf(own: readonly Pod[], scene: Scene): readonly Setback[] {
  const alive = own.filter((pod) => !isPodTerminal(pod));
  const dead = alive.filter((pod) => isLost(pod, scene));
  const unready = alive.filter((pod) => !isLost(pod, scene) && (!isPodReady(pod) || isTerminating(pod)));
  return [...dead.flatMap(ofDeadPod), ...unready.map((pod) => ofUnreadyPod(pod, scene))];
}

/** Whether only somebody's action, or another workload's recovery, can end it. */
export function isLasting(setback: Setback): boolean {
  return setback.kind === 'tolerates'
    ? setback.seconds === undefined
    : !['starting', 'slows-drain'].includes(setback.kind);
}

/** Returns how long the pod stays on an unreachable node, or undefined if for ever. Upstream: getMinTolerationTime. */
export function toleratedSeconds({ spec }: Pod): number | undefined {
  const toleration = spec?.tolerations?.find((each) => tolerates(each, UNREACHABLE));
  const seconds = toleration === undefined ? 0 : toleration.tolerationSeconds;
  return seconds === undefined ? undefined : Number(seconds);
}

const isLost = ({ spec }: Pod, { lost }: Scene): boolean => lost.has(spec?.nodeName ?? '');

const isTerminating = ({ metadata }: Pod): boolean => metadata?.deletionTimestamp !== undefined;

function ofDeadPod(pod: Pod): readonly Setback[] {
  const owner = controllerOf(pod.metadata)?.kind;
  const seconds = toleratedSeconds(pod);
  if (owner === undefined) {
    return [{ kind: 'no-controller' }];
  }
  if (owner === 'DaemonSet') {
    return [];
  }
  // The eviction of a StatefulSet's pod leaves it Terminating, unless it has no grace period.
  if (owner === 'StatefulSet' && pod.spec?.terminationGracePeriodSeconds !== 0) {
    return [{ kind: 'not-replaced' }];
  }
  return isTerminating(pod) ? [] : [{ kind: 'tolerates', ...(seconds !== undefined && { seconds }) }];
}

function ofUnreadyPod(pod: Pod, scene: Scene): Setback {
  const reason = unschedulableReason(pod);
  if (reason !== undefined) {
    return { kind: 'unschedulable', reason };
  }
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const hasBegun = [...initContainerStatuses, ...containerStatuses].some(({ containerID }) => containerID);
  const claims = hasBegun || isTerminating(pod) ? [] : claimsOf(pod);
  const isHeld = scene.pods.some((each) => isLost(each, scene) && claimsOf(each).some((key) => claims.includes(key)));
  return { kind: isHeld ? 'attached' : 'starting' };
}

function claimsOf(pod: Pod): readonly string[] {
  const names = (pod.spec?.volumes ?? []).flatMap((volume) => claimNameOf(pod, volume) ?? []);
  return names.map((name) => `${pod.metadata?.namespace}/${name}`);
}
