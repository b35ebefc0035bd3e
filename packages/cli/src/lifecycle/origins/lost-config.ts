// What `up` does about a cluster.json that is missing or damaged.

import { type ClusterLayout, type Remains, readVersioned } from '@wherry/clusters/home';
import { renameDurably } from '@wherry/daemon';
import { counted } from '@wherry/formats';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import type { UpFlags } from '../../state/config.ts';
import { chosenComponents } from '../../state/official.ts';
import { configShape } from '../../state/stored-config.ts';

/**
 * Completes the flags of a cluster whose cluster.json and its copy are lost.
 * @throws Failure for flags that do not fit its data
 */
export function flagsFromRemains({ config }: ClusterLayout, remains: Remains, flags: UpFlags): UpFlags {
  const { stores, nodes, port, isEtcdData, sharesAllFiles } = remains;
  const refuse = (problem: string) => new Failure(`Cannot write ${config} anew: ${problem}. Nothing was changed`);
  const common = { nodes, ...(port && { port }), ...(sharesAllFiles && { mount: ['/'] }) };
  if (flags.etcdServers !== undefined) {
    return { ...common, ...flags };
  }
  if (stores !== undefined && (flags.stores ?? stores) !== stores) {
    throw refuse(`the data is that of a store with ${counted(stores, 'member')}, so leave out --stores`);
  }
  if (stores !== undefined && isEtcdData !== chosenComponents(flags.official).includes('etcd')) {
    throw refuse(isEtcdData ? "the data is etcd's, so add --official etcd" : "the data is not etcd's, but Wherry's");
  }
  return { ...common, ...(stores && { stores }), ...flags };
}

/** Call it before cluster.json is written. A damaged one may have an edit of the user's, so it is kept. */
export async function reportLostConfig(layout: ClusterLayout, hasCopy: boolean, progress: Progress): Promise<void> {
  const state = readVersioned(layout.config, configShape);
  if (typeof state !== 'string') {
    return;
  }
  const aside = `${layout.config}.damaged`;
  if (state === 'damaged') {
    await renameDurably(layout.config, aside);
  }
  const source = hasCopy ? 'its copy' : "the cluster's files and this command's flags; give earlier flags again";
  const problem = state === 'damaged' ? `damaged (kept as ${aside})` : state;
  progress.note(`cluster.json is ${problem}: written anew from ${source}`);
}
