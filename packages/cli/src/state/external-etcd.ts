import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { withoutUndefined } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { ClusterConfig } from './config.ts';

/** An external etcd that replaces the cluster's own store. The files are PEM. */
export interface ExternalEtcd {
  readonly servers: readonly string[];
  /** The key prefix, if not upstream's `/registry`. */
  readonly prefix?: string;
  readonly cafile?: string;
  readonly certfile?: string;
  readonly keyfile?: string;
}

export interface EtcdFlags {
  readonly etcdServers?: string;
  readonly etcdPrefix?: string;
  readonly etcdCafile?: string;
  readonly etcdCertfile?: string;
  readonly etcdKeyfile?: string;
  /** Take over the objects of another cluster that the etcd holds. */
  readonly etcdAdopt?: boolean;
}

/**
 * The external etcd, from the recorded configuration and the flags; undefined if the cluster uses its own store.
 * @param running names of running daemons
 * @throws Failure for invalid or conflicting flags
 */
export function chooseEtcd(
  flags: EtcdFlags & { readonly stores?: number },
  recorded: ClusterConfig | undefined,
  running: ReadonlySet<string>,
): ExternalEtcd | undefined {
  const { etcdServers, etcdPrefix, etcdCafile, etcdCertfile, etcdKeyfile } = flags;
  const hasEtcdFlag = [etcdServers, etcdPrefix, etcdCafile, etcdCertfile, etcdKeyfile].some(
    (flag) => flag !== undefined,
  );
  const before = recorded?.etcd;
  if (!hasEtcdFlag && !flags.etcdAdopt && before === undefined) {
    return undefined;
  }
  if (flags.stores !== undefined) {
    throw new Failure('Cannot start stores for a cluster that keeps its objects in an etcd: leave out --stores');
  }
  if (recorded !== undefined && before === undefined && running.has('store-1')) {
    throw new Failure(
      `Cannot move cluster "${recorded.name}" to an etcd while its own store runs: docs/operate/etcd.md says how its objects get there`,
    );
  }
  const servers = etcdServers?.split(',').map((url) => url.trim()) ?? before?.servers;
  if (servers === undefined) {
    throw new Failure('The address of the etcd is missing: add --etcd-servers https://host:2379');
  }
  const invalid = servers.find((url) => !/^https?:\/\/[^/]+\/?$/.test(url));
  if (invalid !== undefined) {
    throw new Failure(`Cannot use "${invalid}" of --etcd-servers: write https://host:port`);
  }
  const prefix = etcdPrefix ?? before?.prefix;
  const files = {
    cafile: resolveFile('cafile', etcdCafile, before),
    certfile: resolveFile('certfile', etcdCertfile, before),
    keyfile: resolveFile('keyfile', etcdKeyfile, before),
  };
  if ((files.certfile === undefined) !== (files.keyfile === undefined)) {
    throw new Failure('Cannot use one of --etcd-certfile and --etcd-keyfile without the other');
  }
  return { servers, ...withoutUndefined({ prefix, ...files }) };
}

function resolveFile(
  name: 'cafile' | 'certfile' | 'keyfile',
  flag: string | undefined,
  before: ExternalEtcd | undefined,
): string | undefined {
  if (flag === undefined) {
    return before?.[name];
  }
  const path = resolve(flag);
  if (!existsSync(path)) {
    throw new Failure(`Cannot use --etcd-${name} ${path}: there is no such file`);
  }
  return path;
}
