// The store's data is bound to the --initial-cluster-token that it was made with, which has the cluster's first name.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ClusterLayout, membersWithData, unlessCode } from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';

/** This file lies beside the data, so that it outlives a lost cluster.json. Only a renamed cluster has it. */
const tokenFile = ({ data }: ClusterLayout): string => join(data, 'initial-cluster-token');

/** @param name the name that the store was made under, unless the folder records another */
export function storeToken(layout: ClusterLayout, name = layout.name): string {
  const kept = unlessCode(['ENOENT', 'ENOTDIR'], () => readFileSync(tokenFile(layout), 'utf8').trim());
  return kept || `wherry-${name}`;
}

/** Lets a store that was made under another name start in this folder. */
export async function keepStoreToken(layout: ClusterLayout, formerName: string): Promise<void> {
  if (formerName === layout.name || membersWithData(layout).length === 0) {
    return;
  }
  await writeAtomically(tokenFile(layout), `${storeToken(layout, formerName)}\n`);
}
