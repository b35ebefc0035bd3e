import { Failure } from '@wherry/kubectl/failure';
import { changeBugs, changeFailures, bugs as knownBugs, mitigations as knownMitigations } from '@wherry/presets';
import type { ClusterConfig, UpFlags } from '../state/config.ts';
import { chosenComponents, componentOfKind, officialComponents } from '../state/official.ts';

/**
 * Refuses what cannot work with `--official`, before anything is installed or started.
 * @throws Failure
 */
export function checkOfficialFlags(flags: UpFlags, recorded: ClusterConfig | undefined): void {
  const components = chosenComponents(flags.official, recorded?.official);
  const bugs = changeBugs(recorded?.bugs, flags.bug);
  for (const { name, daemon } of knownBugs) {
    const component = componentOfKind(daemon, components);
    if (component !== undefined && bugs.includes(name)) {
      throw new Failure(
        `Cannot switch on the bug ${name}: it is in Wherry's ${daemon}, which --official replaces with ${officialComponents[component].program}`,
      );
    }
  }
  const { mitigations = [] } = changeFailures(recorded ?? {}, flags);
  for (const { name, daemons } of knownMitigations) {
    const isReplaced = daemons.every((daemon) => componentOfKind(daemon, components) !== undefined);
    if (isReplaced && mitigations.includes(name)) {
      throw new Failure(
        `Cannot switch on the mitigation ${name}: it is in Wherry's ${daemons.join(' and ')}, which --official replaces`,
      );
    }
  }
  checkKubelet(components.includes('kubelet'), flags, recorded);
  const hasEtcd = components.includes('etcd');
  if (hasEtcd && (flags.etcdServers ?? recorded?.etcd) !== undefined) {
    throw new Failure(
      'Cannot start etcd for a cluster that uses the one of --etcd-servers: leave etcd out of --official',
    );
  }
  if (recorded === undefined || hasEtcd === (recorded.official?.etcd !== undefined)) {
    return;
  }
  const [from, to, advice] = hasEtcd
    ? ["Wherry's store", 'etcd', 'Leave etcd out of']
    : ['etcd', "Wherry's store", 'Keep etcd in'];
  throw new Failure(
    `Cannot move cluster "${recorded.name}" from ${from} to ${to}: neither reads the other's data directory, so nothing was changed. ${advice} --official, or use another --name`,
  );
}

function checkKubelet(isOfficial: boolean, flags: UpFlags, recorded: ClusterConfig | undefined): void {
  if (isOfficial && (flags.runtime ?? recorded?.runtime) !== 'containerd') {
    throw new Failure(
      'Cannot run the official kubelet without a CRI runtime: add --runtime containerd to a new cluster',
    );
  }
  if (isOfficial && flags.kubeletArg?.some((change) => /^(--)?cgroup-root=/.test(change))) {
    throw new Failure(
      'Cannot give the official kubelet a cgroup-root: it ends all pods below that cgroup that are not its own, so each node has one to itself',
    );
  }
  if (recorded !== undefined && recorded.nodes > 0 && isOfficial !== (recorded.official?.kubelet !== undefined)) {
    throw new Failure(
      `Cannot swap the kubelets of cluster "${recorded.name}": neither takes over the other's containers, so nothing was changed. Use another --name`,
    );
  }
}

/**
 * The commands that work on the data directories of Wherry's store call this.
 * @throws Failure if the members are etcd
 */
export function refuseOnOfficialEtcd({ name, official }: ClusterConfig, command: string): void {
  if (official?.etcd !== undefined) {
    throw new Failure(
      `"wherry store ${command}" cannot write the data directories of etcd, which cluster "${name}" runs: use etcd's own tools`,
    );
  }
}
