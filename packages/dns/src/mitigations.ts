// How the server fails: as CoreDNS in kubeadm's Deployment, or with the mitigation `dns-failover`.

import { isMitigated, type Mitigated } from '@wherry/daemon';
import { coreDnsPolicy, type ForwardPolicy, failoverPolicy } from './forward/forward-policy.ts';
import { SILENT_PEER } from './peers/peer-watch.ts';

export interface FailureChoices {
  readonly forward: ForwardPolicy;
  /** How long the server waits for its caches before it listens. */
  readonly startupMsMax: number;
  /** How long a server that does not answer stays in the Service. */
  readonly silentMsMax: number;
  /** How long a server that is stopping goes on answering, if another one remains. */
  readonly lameDuckMs: number;
}

const coreDns: FailureChoices = {
  forward: coreDnsPolicy,
  startupMsMax: 5_000,
  silentMsMax: SILENT_PEER.ms,
  lameDuckMs: 5_000,
};
const failover: FailureChoices = { forward: failoverPolicy, startupMsMax: 0, silentMsMax: 0, lameDuckMs: 0 };

export function failureChoices(host: Mitigated): FailureChoices {
  return isMitigated(host, 'dns-failover') ? failover : coreDns;
}
