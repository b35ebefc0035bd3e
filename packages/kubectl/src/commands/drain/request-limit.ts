// Upstream: k8s.io/client-go/kubernetes/clientset.go, whose client of each API group has a limit of its own.
import { type ApiClient, ClientThrottle, type RequestLimit } from '@wherry/client';
import { declareWait, silentLogger } from '@wherry/daemon';
import { parseInteger } from '../../command-line/integers.ts';
import { CommandError } from '../../errors/command-error.ts';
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

/** The limit for a value of `--kube-api-qps`. The burst grows with the rate. */
export function requestLimitOf(text: string): RequestLimit {
  const qps = parseInteger('--kube-api-qps', text);
  if (qps < 1) {
    throw new CommandError(`invalid argument "${text}" for "--kube-api-qps": must be at least 1`);
  }
  return { qps, burst: (qps * LIMIT.burst) / LIMIT.qps };
}

export function drainClients({ client, clock }: Session, limit: RequestLimit): DrainClients {
  const throttle = new ClientThrottle({ clock, logger: silentLogger });
  const limited = (): ApiClient => throttle.limited(client, limit);
  return { core: limited(), apps: limited(), policy: limited() };
}
