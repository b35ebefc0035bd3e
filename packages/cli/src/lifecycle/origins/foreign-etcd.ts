// Two clusters under one prefix of an etcd would show each other's Secrets, and overwrite each other's CA.

import { join, posix } from 'node:path';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { readIfExists } from '@wherry/pki';
import { operate } from '../../daemons/operate.ts';
import type { ExternalEtcd } from '../../state/external-etcd.ts';

/** The ConfigMaps in which a cluster publishes its CA. */
const authorityKeys = [
  'configmaps/kube-system/extension-apiserver-authentication',
  'configmaps/default/kube-root-ca.crt',
];

/**
 * @param before the etcd that the cluster has used so far, which is not asked again
 * @throws Failure if the prefix holds a cluster with another CA, or the etcd cannot tell
 */
export async function rejectForeignEtcd(
  context: Context,
  layout: ClusterLayout,
  etcd: ExternalEtcd,
  before: ExternalEtcd | undefined,
): Promise<void> {
  const root = rootOf(etcd);
  if (before !== undefined && rootOf(before) === root && `${before.servers}` === `${etcd.servers}`) {
    return;
  }
  const read = (key: string) => readValues(context, etcd, root + key);
  if ((await read('namespaces/kube-system')).length === 0) {
    return;
  }
  const own = await readIfExists(join(layout.pki, 'ca.crt'));
  if (own !== undefined && publishesAuthority((await Promise.all(authorityKeys.map(read))).flat(), own)) {
    return;
  }
  throw new Failure(
    `Cannot use the etcd at ${etcd.servers.join(', ')}: ${root} holds another cluster. Keep the two apart with --etcd-prefix, or stop that cluster and take over its objects with --etcd-adopt`,
  );
}

const rootOf = ({ prefix = 'registry' }: ExternalEtcd): string => posix.join('/', prefix, '/');

/** Compares line by line, because JSON and protobuf write the line ends of a PEM file differently. */
function publishesAuthority(values: readonly string[], authority: string): boolean {
  const [first = ''] = authority.split('-----END');
  const lines = first.trim().split(/\r?\n/);
  return lines.length > 1 && values.some((value) => lines.every((line) => value.includes(line)));
}

async function readValues(context: Context, etcd: ExternalEtcd, prefix: string): Promise<readonly string[]> {
  const connection = { endpoints: etcd.servers, ca: etcd.cafile, cert: etcd.certfile, key: etcd.keyfile };
  try {
    const request = { kind: 'readPrefix', connection, prefix };
    const { values } = await operate<{ readonly values: readonly { readonly value: string }[] }>(context, request);
    return values.map(({ value }) => value);
  } catch (error) {
    context.signal.throwIfAborted();
    throw new Failure(`Cannot read from the etcd at ${etcd.servers.join(', ')}: ${describeError(error)}`);
  }
}
