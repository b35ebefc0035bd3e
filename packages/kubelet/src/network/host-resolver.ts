import { readText, readTextIfExists } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { parseResolvConf, type ResolverConfig } from './plan/dns.ts';

/** The upstream servers of systemd-resolved; kubeadm points the kubelet to this file. */
const UPLINKS_FILE = '/run/systemd/resolve/resolv.conf';
const resolvedStub = /^\s*nameserver\s+127\.0\.0\.5[34]\b/m;

/**
 * The node's resolver configuration, limited to name servers that pods can reach.
 * @param path empty for none, as upstream
 */
export async function readHostResolver(path: string, uplinksPath = UPLINKS_FILE): Promise<ResolverConfig> {
  const text = path === '' ? '' : readText(path);
  const given = parseResolvConf(text);
  if (given.nameservers.length > 0 || !resolvedStub.test(text)) {
    return given;
  }
  // In a container, resolv.conf may be a copy of the host's while this file is missing.
  const uplinks = readTextIfExists(uplinksPath);
  return uplinks === undefined ? given : parseResolvConf(uplinks);
}

/** Why pods cannot get the node's resolver configuration. Upstream: CheckLimitsForResolvConf. */
export function resolvConfProblem(path: string): string | undefined {
  try {
    if (path !== '') {
      readText(path);
    }
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
}
