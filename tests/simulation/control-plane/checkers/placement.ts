import {
  amounts,
  isPodTerminal,
  type Node,
  objectKey,
  type PersistentVolumeClaim,
  type Pod,
  podRequests,
} from '@wherry/api';
import type { Check, CheckContext } from './invariants.ts';

/** A pod is bound once, to a node where it fits, and no claim is used by more pods than its access mode allows. */
export function checkPlacement({ stored }: CheckContext): Check {
  return ({ kind, now, before }) => {
    if (kind !== 'Pod' || now === undefined || before === undefined) {
      return;
    }
    const pod = now as Pod;
    const nodeName = pod.spec?.nodeName;
    const had = (before as Pod).spec?.nodeName;
    if (had !== undefined && had !== nodeName) {
      throw new Error(`Pod ${objectKey(pod)} moved from ${had} to ${nodeName}`);
    }
    if (nodeName === undefined || had === nodeName) {
      return;
    }
    const placed = stored
      .list<Pod>('Pod')
      .filter((other) => other.spec?.nodeName !== undefined && !isPodTerminal(other));
    checkRoom(
      stored.get<Node>('Node', nodeName),
      placed.filter(({ spec }) => spec?.nodeName === nodeName),
      pod,
    );
    for (const claim of claimsOf(pod)) {
      const { spec } = stored.get<PersistentVolumeClaim>('PersistentVolumeClaim', claim) ?? {};
      if (spec?.volumeName === undefined) {
        throw new Error(`Pod ${objectKey(pod)} was bound before its claim ${claim}`);
      }
      const users = placed.filter((other) => claimsOf(other).includes(claim));
      const isAlone = spec.accessModes?.includes('ReadWriteOncePod') === true;
      if (isAlone && users.length > 1) {
        throw new Error(`Claim ${claim} is for one pod and has ${users.length}`);
      }
    }
  };
}

function claimsOf({ metadata, spec }: Pod): readonly string[] {
  return (spec?.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) =>
    claim === undefined ? [] : [`${metadata?.namespace}/${claim.claimName}`],
  );
}

function checkRoom(node: Node | undefined, pods: readonly Pod[], last: Pod): void {
  if (node === undefined) {
    throw new Error(`Pod ${objectKey(last)} was bound to a node that does not exist`);
  }
  const room = amounts(node.status?.allocatable);
  const cpu = pods.reduce((sum, pod) => sum + (podRequests(pod)['cpu'] ?? 0), 0);
  if (cpu > (room['cpu'] ?? 0)) {
    throw new Error(`Node ${objectKey(node)} has ${room['cpu']} CPU, its pods ask for ${cpu}`);
  }
  if (pods.length > (room['pods'] ?? 0)) {
    throw new Error(`Node ${objectKey(node)} has ${pods.length} pods`);
  }
}
