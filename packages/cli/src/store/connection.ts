import { join } from 'node:path';
import { type ClusterLayout, type Context, clusterLayout, Damaged } from '@wherry/clusters/home';
import type { StoreFlags } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { observeDaemons } from '../daemons/records.ts';
import type { ClusterConfig } from '../state/config.ts';
import { flagValue } from '../state/daemon-spec.ts';
import { requireConfig } from '../state/stored-config.ts';

/** The store's endpoints, and the paths of the PEM files for connecting to it. */
export interface StoreConnection {
  readonly endpoints: readonly string[];
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

/**
 * The connection to a local cluster's store, with overrides from the flags.
 * @throws Failure if there is no such cluster and the flags are incomplete
 */
export function storeConnection(context: Context, flags: StoreFlags): StoreConnection {
  const layout = clusterLayout(context.home, flags.name);
  const pki = (file: string): string => join(layout.pki, 'etcd', file);
  const { cacert, cert, key } = flags;
  const isComplete = [flags.endpoints, cacert, cert, key].every((value) => value !== undefined);
  const config = isComplete ? undefined : usableConfig(layout);
  const etcd = config?.etcd;
  if (etcd !== undefined && (etcd.cafile === undefined || etcd.certfile === undefined || etcd.keyfile === undefined)) {
    throw new Failure(`The etcd of cluster "${flags.name}" is not reached by certificates: use etcdctl`);
  }
  const endpoints =
    flags.endpoints?.split(',').map((url) => url.trim()) ??
    etcd?.servers ??
    config?.ports.stores.map(({ client }) => `https://127.0.0.1:${client}`) ??
    recordedEndpoints(layout);
  return {
    endpoints,
    ca: cacert ?? etcd?.cafile ?? pki('ca.crt'),
    cert: cert ?? etcd?.certfile ?? pki('healthcheck-client.crt'),
    key: key ?? etcd?.keyfile ?? pki('healthcheck-client.key'),
  };
}

const recordedEndpoints = (layout: ClusterLayout): readonly string[] =>
  observeDaemons(layout).flatMap(({ record: { spec } }) =>
    spec.kind === 'store' ? [flagValue(spec, 'advertise-client-urls')] : [],
  );

/** A backup must be possible without cluster.json, and the daemons' records say where the members listen. */
function usableConfig(layout: ClusterLayout): ClusterConfig | undefined {
  try {
    return requireConfig(layout);
  } catch (error) {
    if (error instanceof Damaged && recordedEndpoints(layout).length > 0) {
      return undefined;
    }
    throw error;
  }
}
