// What `up` does for the daemons that elect a leader, so that they act when it returns. The daemons themselves would
// first wait for their back-offs, and then for the Lease of their predecessor to expire.
import { hostname } from 'node:os';
import { isConflict, type Lease, resources, StatusError } from '@wherry/api';
import { type ApiClient, unlessNotFound } from '@wherry/client';
import { type ClusterLayout, type Context, isExperimentStep } from '@wherry/clusters/home';
import { allSettledOrThrow } from '@wherry/daemon';
import { omit } from '@wherry/formats';
import type { Progress } from '@wherry/kubectl';
import { isLeader, isStandby } from '../daemons/health.ts';
import type { DaemonAction } from '../daemons/plan.ts';
import { type ObservedDaemon, observeDaemons } from '../daemons/records.ts';
import { type DaemonKind, type DaemonSpec, findFlag } from '../state/daemon-spec.ts';
import { startDaemons } from './start-daemons.ts';
import type { Undo } from './undo.ts';
import { withAdminClient } from './wait.ts';

/** A leader renews its Lease every 2 s. */
const SILENCE_MS = 3_000;
/** The default of `--leader-elect-lease-duration`. */
const USUAL_DURATION_MS = 15_000;

type Role = 'leader' | 'standby' | 'unknown';

export const electsLeader = ({ kind }: DaemonSpec): boolean => kind === 'scheduler' || kind === 'controller-manager';

export interface LeaderStart {
  readonly context: Context;
  readonly layout: ClusterLayout;
  readonly progress: Progress;
  readonly undo: Undo;
  /** Whether this command has ended an outage of the API, or has caused one. */
  readonly hadOutage: boolean;
  /** Whether the store was empty, and so has no Lease. */
  readonly isNewCluster: boolean;
  /** A fault may be why no daemon leads, and must go on having its effect. */
  readonly hasFaults: boolean;
}

export interface StartedLeaders {
  readonly actions: readonly DaemonAction[];
  /** The kinds of which a daemon of this cluster is expected to lead. */
  readonly leading: readonly DaemonKind[];
}

/** Works like `startDaemons`, for the specs that `electsLeader` accepts. The API must be ready. */
export async function startLeaders(start: LeaderStart, specs: readonly DaemonSpec[]): Promise<StartedLeaders> {
  if (isExperimentStep(start.context)) {
    return { actions: await startDaemons(start.context, start.layout, specs, new Map(), start.undo), leading: [] };
  }
  const kinds = [...Map.groupBy(specs, ({ kind }) => kind).values()];
  const started = await allSettledOrThrow(kinds.map((replicas) => startKind(start, replicas)));
  return { actions: started.flatMap(({ actions }) => actions), leading: started.flatMap(({ leading }) => leading) };
}

async function startKind(start: LeaderStart, replicas: readonly DaemonSpec[]): Promise<StartedLeaders> {
  const { context, layout, hadOutage, isNewCluster, hasFaults } = start;
  const [spec] = replicas;
  if (spec === undefined) {
    return { actions: [], leading: [] };
  }
  const alive = observeDaemons(layout).filter(
    ({ record, state }) => record.spec.kind === spec.kind && state !== 'gone',
  );
  const roles = await Promise.all(alive.map(roleOf));
  let isHeldElsewhere = false;

  const beforeStart = async (actions: readonly DaemonAction[]): Promise<void> => {
    const stopped = actions.flatMap((action) => (action.kind === 'replace' ? [action.running.record.spec.name] : []));
    const mayStillLead = alive.some(({ record }, at) => roles[at] !== 'standby' && !stopped.includes(record.spec.name));
    if (isNewCluster || actions.length === 0 || mayStillLead) {
      return;
    }
    // Nobody has led through an outage that left none of this cluster's daemons.
    const isHolderGone = roles.includes('leader') || (hadOutage && alive.length === 0);
    isHeldElsewhere = await withAdminClient(layout, (client) => freeLease(start, client, spec, isHolderGone));
  };
  const actions = await startDaemons(context, layout, replicas, new Map(), start.undo, {
    whyRestart: await whyRestart(start, spec, roles),
    beforeStart,
  });
  return { actions, leading: isHeldElsewhere || hasFaults ? [] : [spec.kind] };
}

/** @returns undefined if the running daemons of this kind will act soon without a restart */
async function whyRestart(start: LeaderStart, spec: DaemonSpec, roles: readonly Role[]): Promise<string | undefined> {
  const { context, layout, hadOutage, hasFaults } = start;
  if (!hasFaults && roles.every((role) => role === 'standby')) {
    return 'none of its kind led';
  }
  if (!hadOutage) {
    return undefined;
  }
  if (spec.official !== undefined) {
    return 'it backed off while the API was away';
  }
  const lease = roles.includes('leader')
    ? await withAdminClient(layout, (client) => readLease(client, spec, context.signal))
    : undefined;
  const isInDoubt = lease !== undefined && silentMs(lease, context.clock.now()) > durationMs(lease) / 2;
  return isInDoubt ? 'its Lease was about to expire' : undefined;
}

async function roleOf({ record, state }: ObservedDaemon): Promise<Role> {
  if (state === 'paused') {
    return 'unknown';
  }
  if (await isLeader(record.spec.probe)) {
    return 'leader';
  }
  return (await isStandby(record.spec.probe)) ? 'standby' : 'unknown';
}

/**
 * Releases the Lease as its holder would have, unless that is a process which the user runs. That only saves the usual
 * wait: a longer Lease of another host stays, since no restart would end it on a real cluster.
 * @param isHolderGone false if that is not known
 * @returns whether such a process holds it
 */
async function freeLease(
  { context, progress }: LeaderStart,
  client: ApiClient,
  spec: DaemonSpec,
  isHolderGone: boolean,
): Promise<boolean> {
  const { clock, signal } = context;
  const name = leaseNameOf(spec);
  let holder: string | undefined;
  try {
    const lease = await readLease(client, spec, signal);
    holder = lease?.spec?.holderIdentity;
    if (lease === undefined || !holder) {
      return false;
    }
    if (!isHeldOnThisHost(lease) && durationMs(lease) > USUAL_DURATION_MS) {
      progress.note(`${holder} holds the Lease ${name}, so this cluster's ${spec.kind} stands by`);
      return true;
    }
    if (!isHolderGone) {
      await clock.sleep(untilSilentMs(lease, clock.now()), signal);
    }
    await releaseLease(client, lease, signal);
    return false;
  } catch (error) {
    if (isConflict(error)) {
      progress.note(`${holder} renews the Lease ${name}, so this cluster's ${spec.kind} stands by`);
      return true;
    }
    // A webhook or a full store may refuse the write. The Lease then expires.
    if (!(error instanceof StatusError)) {
      throw error;
    }
    progress.note(`cannot release the Lease ${name}: ${error.message}`);
    return false;
  }
}

/** @throws StatusError with a conflict if the Lease has been renewed since it was read */
export async function releaseLease(client: ApiClient, lease: Lease, signal: AbortSignal): Promise<void> {
  await client.update(resources.leases, { ...lease, spec: omit(lease.spec ?? {}, 'holderIdentity') }, { signal });
}

/** How long the holder still has to show that it is alive. The clock of another host may differ. */
function untilSilentMs(lease: Lease, nowMs: number): number {
  return isHeldOnThisHost(lease) ? Math.max(0, SILENCE_MS - silentMs(lease, nowMs)) : SILENCE_MS;
}

const isHeldOnThisHost = ({ spec }: Lease): boolean => spec?.holderIdentity?.startsWith(`${hostname()}_`) === true;

function readLease(client: ApiClient, spec: DaemonSpec, signal: AbortSignal): Promise<Lease | undefined> {
  const namespace = findFlag(spec, 'leader-elect-resource-namespace') ?? 'kube-system';
  return unlessNotFound(client.get(resources.leases, leaseNameOf(spec), { namespace, signal }));
}

const leaseNameOf = (spec: DaemonSpec): string => findFlag(spec, 'leader-elect-resource-name') ?? `kube-${spec.kind}`;

const durationMs = ({ spec }: Lease): number => (spec?.leaseDurationSeconds ?? 0) * 1000;

const silentMs = ({ spec }: Lease, nowMs: number): number =>
  Math.max(0, nowMs - (Date.parse(spec?.renewTime ?? '') || 0));
