// `wherry store snapshot restore` for a cluster with `--official etcd`, whose data directories only etcd's tools can write.
import { createReadStream, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { findSystemProgram, isExecutable } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { runProgram } from '../host/run-program.ts';
import { ENCRYPTED_VALUE } from './backup-keys.ts';

/** The members that a backup is restored into. */
export interface RestoreTarget {
  readonly initialCluster: string;
  readonly initialClusterToken: string;
  readonly members: readonly { readonly name: string; readonly dataDir: string }[];
}

export interface RestoreRequest extends RestoreTarget {
  readonly file: string;
  readonly skipHashCheck: boolean;
  readonly bumpRevisions: number;
}

export interface Restored {
  readonly revision: number;
  /** etcd's tools do not count them. */
  readonly keys?: number;
  /** The names of the encryption keys of its values. */
  readonly matches: readonly string[];
}

/** Longer than the start of an encrypted value, which may lie across two chunks of the file. */
const OVERLAP_CHARACTERS = 400;

/**
 * @param etcd the path of the cluster's etcd
 * @param requiresBump whether the user has asked for `bumpRevisions`; otherwise it is left out if the tool lacks it
 * @throws Failure without etcdutl or etcdctl, or with the tool's output
 */
export async function restoreWithEtcd(
  context: Context,
  etcd: string,
  request: RestoreRequest,
  requiresBump: boolean,
): Promise<Restored> {
  const { file, initialCluster, initialClusterToken, members, skipHashCheck } = request;
  const tool = findTool(context, etcd);
  if (tool === undefined) {
    throw new Failure(`Cannot restore the data of etcd: there is no etcdutl or etcdctl beside ${etcd} or on PATH`);
  }
  const snapshot = (...args: readonly string[]) => runProgram(tool, ['snapshot', ...args], context);
  let { bumpRevisions } = request;
  if (bumpRevisions > 0 && !(await snapshot('restore', '--help')).includes('--bump-revision')) {
    const problem = `${tool} is too old for --bump-revision`;
    if (requiresBump) {
      throw new Failure(`Cannot raise the revision: ${problem}`);
    }
    context.terminal.err(`Warning: ${problem}, so the revision goes back. Restart the clients that watch this cluster`);
    bumpRevisions = 0;
  }
  for (const { name, dataDir } of members) {
    const peerUrls = initialCluster.split(',').flatMap((entry) => {
      const [member, url = ''] = entry.split('=');
      return member === name ? [url] : [];
    });
    await snapshot(
      'restore',
      file,
      `--name=${name}`,
      `--data-dir=${dataDir}`,
      `--initial-cluster=${initialCluster}`,
      `--initial-cluster-token=${initialClusterToken}`,
      `--initial-advertise-peer-urls=${peerUrls.join()}`,
      ...(skipHashCheck ? ['--skip-hash-check'] : []),
      ...(bumpRevisions > 0 ? [`--bump-revision=${bumpRevisions}`, '--mark-compacted'] : []),
    );
  }
  const { revision } = JSON.parse(await snapshot('status', file, '--write-out=json')) as { readonly revision: number };
  return { revision: revision + bumpRevisions, matches: await encryptionKeysIn(file) };
}

/** etcdutl exists since etcd 3.5, and etcdctl restores until 3.6. One beside the cluster's etcd has its version. */
function findTool({ environment }: Context, etcd: string): string | undefined {
  const names = ['etcdutl', 'etcdctl'];
  const beside = [dirname(realpathSync(etcd)), dirname(etcd)].flatMap((folder) =>
    names.map((name) => join(folder, name)),
  );
  return beside.find(isExecutable) ?? names.flatMap((name) => findSystemProgram(name, environment) ?? [])[0];
}

/** etcd keeps each value in one piece, so the file can be searched without reading its format. */
async function encryptionKeysIn(file: string): Promise<readonly string[]> {
  const pattern = new RegExp(ENCRYPTED_VALUE.replace('^', ''), 'g');
  const names = new Set<string>();
  let text = '';
  for await (const chunk of createReadStream(file, 'latin1')) {
    text = text.slice(-OVERLAP_CHARACTERS) + chunk;
    for (const [, name = ''] of text.matchAll(pattern)) {
      names.add(name);
    }
  }
  return [...names];
}
