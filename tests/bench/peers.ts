import { basename, dirname, join } from 'node:path';
import { officialApiServerProgram } from '../harness/official-apiserver.ts';
import { pathOf, succeed } from '../harness/run.ts';
import { unpackedPackage } from '../harness/unpacked-package.ts';

/** The programs that this run compares with, each with its version, for the line below a table. */
export const peerVersions = new Set<string>();

/** Since this version, kube-apiserver answers consistent lists from its cache. */
const ETCD_MIN = '3.5.13';

/** Path of an etcd that suits Kubernetes 1.34: WHERRY_ETCD, the machine's, or Debian 13's below `.cache`. */
export async function etcdProgram(): Promise<string> {
  const suits = async (program: string) => (await versionOf(program)).localeCompare(ETCD_MIN, 'en', NUMERIC) >= 0;
  const { WHERRY_ETCD: given } = process.env;
  const found = given ?? (await pathOf('etcd'));
  if (found !== undefined && (await suits(found))) return noted(found);
  if (given !== undefined) throw new Error(`WHERRY_ETCD names an etcd older than ${ETCD_MIN}: ${given}`);
  return noted(join(await unpackedPackage('etcd-server', 'trixie'), 'usr/bin/etcd'));
}

/** Path of an official daemon, such as `kube-scheduler`, which must be in kube-apiserver's folder. */
export async function kubernetesProgram(name: string): Promise<string> {
  return noted(join(dirname((await officialApiServerProgram()) ?? ''), name));
}

const NUMERIC = { numeric: true };

async function noted(program: string): Promise<string> {
  peerVersions.add(`${basename(program)} ${await versionOf(program)}`);
  return program;
}

async function versionOf(program: string): Promise<string> {
  const output = await succeed(program, ['--version']);
  const version = /\d+\.\d+\.\d+/.exec(output)?.[0];
  if (version === undefined) throw new Error(`${program} --version names no version: ${output}`);
  return version;
}
