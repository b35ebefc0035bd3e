import { controllerOf, objectKey } from '@wherry/api';
import type { Check, CheckContext } from './invariants.ts';

/** Two pods with the same StatefulSet identity never run at once, regardless of their state in the API. */
export function checkIdentities({ stored, onLook }: CheckContext): Check {
  const identities = new Map<string, string>();
  onLook(async () => {
    const running = new Map<string, string>();
    for (const { uid, containers } of await stored.pods()) {
      const identity = identities.get(uid);
      if (identity === undefined || !containers.some(({ phase }) => phase === 'running')) {
        continue;
      }
      const other = running.get(identity);
      if (other !== undefined) {
        throw new Error(`Two pods run as ${identity}: ${other} and ${uid}`);
      }
      running.set(identity, uid);
    }
  });
  return ({ kind, now }) => {
    if (kind === 'Pod' && now !== undefined && controllerOf(now.metadata)?.kind === 'StatefulSet') {
      identities.set(now.metadata?.uid ?? '', objectKey(now));
    }
  };
}
