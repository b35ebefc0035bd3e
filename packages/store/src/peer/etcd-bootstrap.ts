// The first start of a member under --etcd-membership, which fails where etcd's does.
// Upstream: etcd, server/etcdserver/bootstrap.go and server/config/config.go.
import { silentLogger } from '@wherry/daemon';
import { hostWithoutBrackets, parseIp } from '@wherry/formats';
import type { NodeId } from '../raft/types.ts';
import { bootstrapFromFlags, type ClusterFlags } from '../replica/identity.ts';
import type { Bootstrap } from '../replica/recovery.ts';
import { asAddedMember, fetchCluster, type JoiningParts } from './joining.ts';

const JOIN_MS_MAX = 10_000;
const BOOTSTRAP_MS_MAX = 1_000;

/**
 * --initial-cluster-state=new
 * @throws Error if the flags contradict each other, or a peer knows that this member has run before
 */
export async function bootstrapAsEtcd(flags: ClusterFlags, parts: JoiningParts): Promise<Bootstrap> {
  const bootstrap = bootstrapFromFlags(flags);
  if (new Set(flags.initialCluster.map(({ peerUrl }) => peerUrl)).size < flags.initialCluster.length) {
    const listed = flags.initialCluster.map(({ name, peerUrl }) => `${name}=${peerUrl}`);
    throw new Error(`initial cluster ${listed.join()} has duplicate url`);
  }
  const id = bootstrap.identity.memberId as NodeId;
  for (const { name, peerUrl } of flags.initialCluster) {
    if (name === flags.name) {
      checkAdvertised(name, peerUrl, parts.ownPeerUrls);
      continue;
    }
    // The peers of a new cluster need not run yet.
    const response = await fetchCluster(peerUrl, BOOTSTRAP_MS_MAX, { ...parts, logger: silentLogger });
    if ((response?.cluster.member(id)?.clientUrls.length ?? 0) === 0) {
      continue;
    }
    throw new Error(`member ${id.toString(16)} has already been bootstrapped, but its data directory is empty`);
  }
  return bootstrap;
}

/** Names may resolve to the same address, so only URLs with addresses are compared. */
function checkAdvertised(name: string, listed: string, advertised: readonly string[]): void {
  const hasName = [listed, ...advertised].some(
    (url) => parseIp(hostWithoutBrackets(new URL(url).hostname)) === undefined,
  );
  if (hasName || advertised.includes(listed)) {
    return;
  }
  throw new Error(
    `--initial-cluster has ${name}=${listed} but missing from --initial-advertise-peer-urls=${advertised.join()}`,
  );
}

/**
 * --initial-cluster-state=existing. Each peer is asked once.
 * @throws Error if none answers, or --initial-cluster does not describe their cluster
 */
export async function joinAsEtcd(flags: ClusterFlags, parts: JoiningParts): Promise<Bootstrap> {
  const listed = bootstrapFromFlags(flags).cluster.initialMembers;
  let problem = 'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs';
  for (const peerUrl of listed.flatMap(({ name, peerUrls }) => (name === flags.name ? [] : peerUrls))) {
    const response = await fetchCluster(peerUrl, JOIN_MS_MAX, parts);
    if (response === undefined) {
      continue;
    }
    const { members } = response.cluster;
    const bootstrap = asAddedMember(response, parts.ownPeerUrls);
    const hasSameCount = members.length === listed.length;
    if (bootstrap !== undefined && hasSameCount) {
      return bootstrap;
    }
    const existing = members.map(({ name, peerUrls }) => `${name}=${peerUrls.join()}`).join(' ');
    const mismatch = hasSameCount ? 'PeerURLs: no match found for existing member' : 'member count is unequal';
    problem = `error validating peerURLs {ClusterID:${response.clusterId.toString(16)} Members:[${existing}]}: ${mismatch}`;
  }
  throw new Error(problem);
}
