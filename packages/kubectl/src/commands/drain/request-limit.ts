// Upstream: k8s.io/client-go/kubernetes/clientset.go, whose client of each API group has a limit of its own.
import type { ApiClient } from '@wherry/client';
import { ClientThrottle } from '@wherry/client';
import { declareWait, silentLogger } from '@wherry/daemon';
import type { Session } from '../../session/session.ts';

const LIMIT = declareWait({
  id: 'drain-request-limit',
  qps: 5,
  burst: 10,
  upstream: {
    source: 'staging/src/k8s.io/client-go/rest/config.go, DefaultQPS',
    length: '5 requests a second to each API group, after a burst of 10',
  },
  standing: {
    kind: 'unchecked',
    why: "Experiments run Wherry's commands, also on the official programs, so none of them measures kubectl.",
  },
});

/** The clients of the API groups that a drain uses. An Eviction belongs to `policy`. */
export type DrainClients = Readonly<Record<'core' | 'apps' | 'policy', ApiClient>>;

export function drainClients({ client, clock }: Session, isUnlimited: boolean): DrainClients {
  const throttle = new ClientThrottle({ clock, logger: silentLogger });
  const limited = (): ApiClient => (isUnlimited ? client : throttle.limited(client, LIMIT));
  return { core: limited(), apps: limited(), policy: limited() };
}
