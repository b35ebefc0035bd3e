// The parts and values from which a daemon's client is assembled; see docs/learn/lab/mitigations.md.
import { declareWait, type Host, isMitigated, type Mitigated, type Random } from '@wherry/daemon';
import { type ConnectionUse, oneConnection, pooledConnections } from './connections.ts';
import { exitProcess, restartInPlace } from './lease-lost.ts';
import { BackedOffReconnect, QuickReconnect, type Reconnect } from './reconnect.ts';
import { type RenewUntilLost, renewUntilDeadline, renewUntilInDoubt } from './renewal.ts';

const CERTIFICATE_RELOAD = declareWait({
  id: 'client-certificate-reload',
  ms: 300_000,
  upstream: {
    source: 'staging/src/k8s.io/client-go/transport/cert_rotation.go, CertCallbackRefreshDuration',
    length: '5 min',
  },
  standing: { kind: 'unchecked', why: 'Simulated daemons have no certificate files.' },
});

export interface ClientRules {
  readonly newReconnect: (random: Random) => Reconnect;
  readonly connections: ConnectionUse;
  /** The period at which the files of a client certificate are read again. */
  readonly certificateReloadMs: number;
}

const clientGo: ClientRules = {
  newReconnect: (random) => new BackedOffReconnect(random),
  connections: oneConnection,
  certificateReloadMs: CERTIFICATE_RELOAD.ms,
};

const quickReconnect: ClientRules = {
  newReconnect: (random) => new QuickReconnect(random),
  connections: pooledConnections,
  certificateReloadMs: 1_000,
};

export function clientRules(host: Mitigated): ClientRules {
  return isMitigated(host, 'quick-reconnect') ? quickReconnect : clientGo;
}

export interface LeaderRules {
  readonly renewUntilLost: RenewUntilLost;
  /** How long a leader that has lost its Lease may try to release it. Its work goes on meanwhile. */
  readonly releaseAfterLossMsMax: number;
}

const untilDeadline: LeaderRules = {
  renewUntilLost: renewUntilDeadline,
  releaseAfterLossMsMax: Number.POSITIVE_INFINITY,
};

const stepDownAtOnce: LeaderRules = { renewUntilLost: renewUntilInDoubt, releaseAfterLossMsMax: 0 };

export function leaderRules(host: Mitigated): LeaderRules {
  return isMitigated(host, 'step-down-at-once') ? stepDownAtOnce : untilDeadline;
}

/**
 * What a daemon does when it has lost its Lease.
 * @param lastLine of its log
 */
export function onLeaseLost(host: Host, lastLine = 'leaderelection lost/stopped'): (reason: string) => void {
  return isMitigated(host, 'restart-in-place') ? restartInPlace(host) : exitProcess(host, lastLine);
}
