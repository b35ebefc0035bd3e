import { networkInterfaces } from 'node:os';
import type { Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { runProgram } from '../host/run-program.ts';
import { serverAddresses } from '../specs/addresses.ts';
import { type ClusterConfig, REPLICAS_MAX } from '../state/config.ts';
import { serverAddress } from '../state/ranges/subnet.ts';

/**
 * Adds the API servers' addresses to this host's loopback interface, and removes those no longer needed. On loopback
 * they do not depend on Docker's bridges, and nodes still reach them, because Linux accepts any local address on any
 * link.
 * @returns the addresses that were added
 */
export async function ensureServerAddresses(context: Context, config: ClusterConfig): Promise<readonly string[]> {
  const wanted = serverAddresses(config);
  if (wanted.length > 0 && context.platform !== 'linux') {
    throw new Failure(
      `Cannot run ${wanted.length} API servers on ${context.platform}: giving each an address of its own needs Linux. Use --apiservers 1, or make the cluster with --in-container`,
    );
  }
  const present = presentAddresses(config);
  const obsolete = present.filter((address) => !wanted.includes(address));
  await removeAddresses(context, obsolete);
  const missing = wanted.filter((address) => !address.startsWith('127.') && !present.includes(address));
  for (const address of missing) {
    try {
      await runProgram('ip', ['address', 'add', `${address}/32`, 'dev', 'lo'], context);
    } catch (cause) {
      throw new Failure(
        `Cannot give an API server the address ${address}: several API servers need root and the program "ip"`,
        { cause },
      );
    }
  }
  return missing;
}

/** Removes all API server addresses of this cluster from the host. */
export async function removeServerAddresses(context: Context, config: ClusterConfig): Promise<void> {
  await removeAddresses(context, presentAddresses(config));
}

export async function removeAddresses(context: Context, addresses: readonly string[]): Promise<void> {
  for (const address of addresses) {
    await runProgram('ip', ['address', 'delete', `${address}/32`, 'dev', 'lo'], context);
  }
}

/** The addresses from the cluster's API server range that are assigned to this host. */
function presentAddresses({ subnet }: ClusterConfig): readonly string[] {
  if (subnet === undefined) {
    return [];
  }
  const own = new Set((networkInterfaces()['lo'] ?? []).map(({ address }) => address));
  return Array.from({ length: REPLICAS_MAX }, (_, index) => serverAddress(subnet, index)).filter((address) =>
    own.has(address),
  );
}
