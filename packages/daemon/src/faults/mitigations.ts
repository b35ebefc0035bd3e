import type { FlagSpec, FlagValues } from '../flags/flags.ts';

/** The design decisions in which a daemon can differ from upstream's when things fail; see docs/learn/lab/mitigations.md. */
export const mitigationNames = [
  // The store and its client.
  'leader-only',
  'fail-fast',
  'early-election',
  'heartbeats-skip-disk',
  'full-disk-alarm',
  'quota-counts-live-data',
  'bump-revision',
  // The API server.
  'history-at-start',
  'cache-without-quorum',
  'startup-gate',
  'wait-for-store',
  'own-writes-skip-admission',
  'patient-watchers',
  'free-watchers',
  'quick-shutdown',
  // Clients, leaders and controllers.
  'quick-reconnect',
  'no-request-limit',
  'restart-in-place',
  'release-lease',
  'step-down-at-once',
  'prompt-controllers',
  // Nodes, Services and DNS.
  'drain-before-stop',
  'immediate-rules',
  'parallel-pulls',
  'runtime-events',
  'quick-status-retry',
  'admit-once',
  'register-again',
  'prompt-kubelet',
  'dns-failover',
] as const;

export type Mitigation = (typeof mitigationNames)[number];

/** `upstream` fails as Kubernetes does, and `mitigated` has every mitigation. */
export const failureModes = ['upstream', 'mitigated'] as const;
export type FailureMode = (typeof failureModes)[number];

/** The flags that every daemon has. It ignores the mitigations of other daemons, so that all can get the same flags. */
export const failureFlags = {
  failures: {
    kind: 'string',
    choices: failureModes,
    default: 'upstream',
    help: 'upstream fails as Kubernetes does; mitigated switches every mitigation on',
  },
  mitigation: {
    kind: 'list',
    default: [],
    help: 'mitigations to switch on; see "wherry lab mitigations"',
  },
} as const satisfies FlagSpec;

/** The part of a `Host` that says how its daemon fails. */
export interface Mitigated {
  /** The mitigations that are on. Undefined: none. */
  readonly mitigations?: ReadonlySet<Mitigation> | undefined;
}

/** Only a `mitigations.ts` asks this, to choose the values and parts from which its daemon is assembled. */
export function isMitigated({ mitigations }: Mitigated, name: Mitigation): boolean {
  return mitigations?.has(name) ?? false;
}

/** @throws Error for an unknown name */
export function mitigationsOf(flags: FlagValues<typeof failureFlags>): ReadonlySet<Mitigation> {
  const chosen = new Set<Mitigation>();
  for (const given of flags.mitigation) {
    const name = mitigationNames.find((known) => known === given);
    if (name === undefined) {
      throw new Error(`There is no mitigation "${given}": see "wherry lab mitigations"`);
    }
    chosen.add(name);
  }
  return flags.failures === 'mitigated' ? new Set(mitigationNames) : chosen;
}
