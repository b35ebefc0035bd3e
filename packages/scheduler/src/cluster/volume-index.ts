// Where volumes are kept, so that a claim and a node lead to the few that come into question, however many there are.
import {
  claimClass,
  type Node,
  objectKey,
  type PersistentVolume,
  type PersistentVolumeClaim,
  volumeClass,
} from '@wherry/api';

const HOSTNAME = 'kubernetes.io/hostname';

/** The place of a volume: with its claim, or among the free ones of its class, which may be on one host only. */
export function placeOf(volume: PersistentVolume): string {
  const { claimRef } = volume.spec ?? {};
  const storageClass = volumeClass(volume);
  if (claimRef !== undefined) return keptFor(storageClass, `${claimRef.namespace ?? ''}/${claimRef.name ?? ''}`);
  return freeAt(storageClass, onlyHost(volume));
}

/** All places in which there may be a volume for the claim that the node can use. */
export function placesFor(claim: PersistentVolumeClaim, node: Node): readonly string[] {
  const storageClass = claimClass(claim);
  const host = node.metadata?.labels?.[HOSTNAME];
  const places = [keptFor(storageClass, objectKey(claim)), freeAt(storageClass, undefined)];
  return host === undefined ? places : [...places, freeAt(storageClass, host)];
}

const keptFor = (storageClass: string, claimKey: string): string => `class ${storageClass} for ${claimKey}`;
const freeAt = (storageClass: string, host: string | undefined): string =>
  host === undefined ? `class ${storageClass}` : `class ${storageClass} on ${host}`;

/** The one host that a local volume is for, as provisioners write it. */
function onlyHost({ spec }: PersistentVolume): string | undefined {
  const [term, ...others] = spec?.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const named = term?.matchExpressions?.find(({ key, operator }) => key === HOSTNAME && operator === 'In');
  return others.length === 0 && named?.values?.length === 1 ? named.values[0] : undefined;
}
