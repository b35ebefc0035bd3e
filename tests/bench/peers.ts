import { join } from 'node:path';
import type { OutsideProgram } from '../../packages/cli/src/official/outside-programs.ts';
import { fetchOfficial, versionOfOfficial } from '../harness/official-programs.ts';

/** The programs that this run compares with, each with its version, for the line below a table. */
export const peerVersions = new Set<string>();

export const etcdProgram = (): Promise<string> => kubernetesProgram('etcd');

/** Path of an official program, such as `kube-scheduler`. */
export async function kubernetesProgram(name: OutsideProgram): Promise<string> {
  const file = join(await fetchOfficial([name]), name);
  peerVersions.add(`${name} ${await versionOfOfficial(file)}`);
  return file;
}
