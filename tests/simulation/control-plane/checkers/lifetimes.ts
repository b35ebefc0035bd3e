import { type Namespace, objectKey, type PersistentVolume, type PersistentVolumeClaim } from '@wherry/api';
import type { Check, CheckContext } from './invariants.ts';

/** No object outlives its namespace, and a volume stays bound to the same claim. */
export function checkLifetimes({ stored }: CheckContext): Check {
  return ({ kind, now, before }) => {
    if (kind === 'Namespace' && now === undefined) {
      const name = (before as Namespace).metadata?.name;
      const left = [...stored.all()].filter(({ metadata }) => metadata?.namespace === name);
      if (left.length > 0) {
        throw new Error(`Namespace ${name} is gone, ${left[0]?.kind} ${objectKey(left[0] ?? {})} is not`);
      }
    }
    if (kind !== 'Namespace' && before === undefined && now?.metadata?.namespace !== undefined) {
      const { namespace } = now.metadata;
      if (stored.get('Namespace', namespace) === undefined) {
        throw new Error(`${kind} ${objectKey(now)} has no namespace`);
      }
    }
    if (now === undefined || before === undefined || now.metadata?.uid !== before.metadata?.uid) {
      return;
    }
    if (kind === 'PersistentVolumeClaim') {
      const [is, was] = [now, before].map((claim) => (claim as PersistentVolumeClaim).spec?.volumeName);
      if (was !== undefined && is !== was) {
        throw new Error(`Claim ${objectKey(now)} changed from volume ${was} to ${is}`);
      }
    }
    if (kind === 'PersistentVolume') {
      const [is, was] = [now, before].map((volume) => (volume as PersistentVolume).spec?.claimRef);
      const holder = stored.get('PersistentVolumeClaim', `${was?.namespace}/${was?.name}`);
      const isHeld = was?.uid !== undefined && holder?.metadata?.uid === was.uid;
      if (isHeld && is?.uid !== was.uid) {
        throw new Error(`Volume ${objectKey(now)} was taken from its claim`);
      }
    }
  };
}
