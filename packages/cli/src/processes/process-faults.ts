import { type ClusterLayout, type Context, withLock } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import {
  type Cluster,
  type FaultStep,
  isLimit,
  isLimitStep,
  killsEngine,
  listLoss,
  lostPackets,
  type Member,
  planFault,
  rejectSecondLimit,
  targetedPod,
} from '@wherry/lab';
import { hintFor } from '@wherry/presets';
import { asUserError } from '../context/user-error.ts';
import { isLeader } from '../daemons/health.ts';
import { limitsOf } from '../daemons/limits.ts';
import { findDaemon } from '../daemons/records.ts';
import { killEngine, requireOwnEngine, restartEngine } from '../engine/crash.ts';
import { dockerHost } from '../engine/provider.ts';
import { refreshFaults } from '../faults/injection-client.ts';
import { breakPod, planOnPod, restorePod } from '../faults/pod-faults.ts';
import { withLeadersFor } from '../faults/roles.ts';
import { runNft } from '../nodes/nft.ts';
import { faultSocket } from '../specs/specs.ts';
import { chosenComponents } from '../state/official.ts';
import { readConfig } from '../state/stored-config.ts';
import { members as readMembers, readsFaults } from './daemons.ts';
import { beginLimit, endLimit, requireCgroups, withCgroup } from './limit-faults.ts';
import { checkOfficialFault } from './official-faults.ts';

/** The faults of a cluster of `wherry up`, beyond the killing and pausing of its daemons and nodes. */
export function processFaults(context: Context, layout: ClusterLayout): Pick<Cluster, 'planFault'> & Partial<Cluster> {
  const leads = async (name: string): Promise<boolean> => {
    const daemon = findDaemon(layout, name);
    return daemon !== undefined && (await isLeader(daemon.record.spec.probe));
  };
  return {
    async refreshFaults(name) {
      if (hasHooks(layout, name)) {
        const state = () => findDaemon(layout, name)?.state ?? 'gone';
        await refreshFaults(context, { name, socket: faultSocket(layout, name), state });
      }
    },
    async nft(_member, script) {
      await runNft(context, script);
    },
    countLoss: (_member, loss) =>
      runNft(context, listLoss(loss)).then(
        (listing) => lostPackets(listing, loss),
        // The table is not there yet, or this user may not read it.
        () => undefined,
      ),
    limit: async (step) => beginLimit(layout, step),
    endLimit: async (step) => endLimit(layout, step),
    breakPod: (step, forMs) => breakPod(context, step, forMs),
    restorePod: (step) => restorePod(context, step),
    killEngine: () => killEngine(context),
    startEngine: () => withLock(layout, context.pid, () => restartEngine(context)),
    async planFault(request, id) {
      const pod = targetedPod(request);
      if (pod !== undefined) {
        return { steps: [await planOnPod(layout, request, pod, id)], members: [] };
      }
      const config = readConfig(layout);
      checkOfficialFault(context, request, chosenComponents(undefined, config?.official));
      if (isLimit(request.kind)) {
        requireCgroups(context);
      }
      if (killsEngine(request)) {
        requireOwnEngine(context);
      }
      // containerd has no fault hooks, and no connections to other daemons that could be cut.
      const isFromOutside = ['kill', 'pause', 'kill-node'].includes(request.kind) || isLimit(request.kind);
      const members = (await withLeadersFor(request.targets, await readMembers(context, layout), leads))
        .filter(({ kind }) => isFromOutside || kind !== 'containerd')
        .map((member) => ({ ...member, unbreakablePeers: unbreakablePeers(member, config?.runtime) }));
      const steps = asUserError(() => planFault(request, members, dockerHost(context).replace('unix://', ''), id));
      asUserError(() => rejectSecondLimit(steps, limitsOf(layout)));
      for (const step of steps) {
        requireInjectable(layout, step);
      }
      return { steps: steps.map((step) => (isLimitStep(step) ? withCgroup(layout, step) : step)), members };
    },
  };
}

function hasHooks(layout: ClusterLayout, daemon: string): boolean {
  const spec = findDaemon(layout, daemon)?.record.spec;
  return spec !== undefined && readsFaults(spec);
}

/** @throws Failure for a step inside a daemon that does not read the record of faults */
function requireInjectable(layout: ClusterLayout, step: FaultStep): void {
  if (step.act !== 'inject' || hasHooks(layout, step.member)) {
    return;
  }
  throw new Failure(
    `Cannot break ${step.member} from inside: it runs without --enable-fault-injection. Allow it with ${hintFor(layout, 'up --enable-fault-injection')}`,
  );
}

/** Wherry's daemons apply link faults only as clients of the store, the API or Docker. nftables applies them to any connection. */
function unbreakablePeers({ name, kind, group }: Member, runtime = 'docker'): readonly string[] {
  if (group !== undefined) {
    return [];
  }
  if (name === 'balancer') {
    return ['apiserver'];
  }
  if (kind === 'kubelet') {
    return runtime === 'docker' ? [] : ['docker'];
  }
  return ['kubelet', 'hollow-nodes', 'metrics-server'];
}
