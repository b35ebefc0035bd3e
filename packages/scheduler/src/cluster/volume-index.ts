// Index keys for PersistentVolumes, so that finding the candidates for a claim on a node does not scan all volumes.
import {
  claimClass,
  type Node,
  objectKey,
  type PersistentVolume,
  type PersistentVolumeClaim,
  volumeClass,
} from '@wherry/api';

const HOSTNAME = 'kubernetes.io/hostname';

/**
 * A volume is indexed by its class and its claim or, if it is unclaimed, by its class and the one host it is limited
 * to.
 */
export function volumeIndexKey(volume: PersistentVolume): string {
  const { claimRef } = volume.spec ?? {};
  const storageClass = volumeClass(volume);
  if (claimRef !== undefined) {
    return claimedKey(storageClass, `${claimRef.namespace ?? ''}/${claimRef.name ?? ''}`);
  }
  return unclaimedKey(storageClass, onlyHost(volume));
}

/** The index keys of all volumes that the claim might bind to on the node. */
export function candidateIndexKeys(claim: PersistentVolumeClaim, node: Node): readonly string[] {
  const storageClass = claimClass(claim);
  const host = node.metadata?.labels?.[HOSTNAME];
  const keys = [claimedKey(storageClass, objectKey(claim)), unclaimedKey(storageClass, undefined)];
  return host === undefined ? keys : [...keys, unclaimedKey(storageClass, host)];
}

const claimedKey = (storageClass: string, claimKey: string): string => `class ${storageClass} for ${claimKey}`;
const unclaimedKey = (storageClass: string, host: string | undefined): string =>
  host === undefined ? `class ${storageClass}` : `class ${storageClass} on ${host}`;

/** The hostname in a local volume's node affinity, if it allows exactly one. */
function onlyHost({ spec }: PersistentVolume): string | undefined {
  const [term, ...others] = spec?.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const named = term?.matchExpressions?.find(({ key, operator }) => key === HOSTNAME && operator === 'In');
  return others.length === 0 && named?.values?.length === 1 ? named.values[0] : undefined;
}
