import { killsEngine, planFault } from '@wherry/lab';
import type { ClusterLayout } from '../../cluster/layout.ts';
import { withLock } from '../../cluster/lock.ts';
import type { Context } from '../../context.ts';
import { killEngine, requireOwnEngine, restartEngine } from '../../engine/crash.ts';
import { dockerHost } from '../../engine/provider.ts';
import { labCluster } from '../lab-cluster.ts';
import { asUserError } from '../spoken.ts';
import type { FaultSite } from './site.ts';

/** A cluster or node started by `wherry up` or `wherry join`. */
export function ownSite(context: Context, layout: ClusterLayout): FaultSite {
  const cluster = labCluster(context, layout);
  return {
    name: layout.name,
    folder: layout.folder,
    flag: `--name=${layout.name}`,
    parts: {
      ...cluster,
      killEngine: () => killEngine(context),
      startEngine: () => withLock(layout, context.pid, () => restartEngine(context)),
    },
    async plan(request) {
      if (killsEngine(request)) requireOwnEngine(context);
      const members = await cluster.members();
      return asUserError(() => planFault(request, members, dockerHost(context).replace('unix://', '')));
    },
  };
}
