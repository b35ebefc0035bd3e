import { controllerOf, type Pod } from '@wherry/api';
import type { Timeline } from '@wherry/simulation';
import type { Cluster } from '../world/cluster.ts';

const LOOK_MS = 250;

/** Two pods with the same StatefulSet identity never run at once, regardless of their state in the API. */
export function watchIdentities(cluster: Cluster, timeline: Timeline): void {
  const owners = new Map<string, string>();
  cluster.truth.onWrite(({ kind, now }) => {
    if (kind !== 'Pod' || now === undefined) return;
    const { uid = '' } = (now as Pod).metadata ?? {};
    if (controllerOf(now.metadata)?.kind === 'StatefulSet')
      owners.set(uid, `${now.metadata?.namespace}/${now.metadata?.name}`);
  });
  const look = async (): Promise<void> => {
    const running = new Map<string, string>();
    for (const { uid, containers } of await cluster.running()) {
      const identity = owners.get(uid);
      if (identity === undefined || !containers.some(({ phase }) => phase === 'running')) continue;
      const other = running.get(identity);
      if (other !== undefined) throw new Error(`Two pods run as ${identity}: ${other} and ${uid}`);
      running.set(identity, uid);
    }
  };
  const again = () => {
    look().catch((error: unknown) => timeline.fail(error));
    timeline.after(LOOK_MS, again);
  };
  again();
}
