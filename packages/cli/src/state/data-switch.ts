// A restore or a recovery renames several data directories and changes cluster.json. Stopped halfway, it would leave
// members that start empty or belong to different stores. So the steps are recorded first, and a later command ends them.

import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type ClusterLayout, readJsonFile } from '@wherry/clusters/home';
import { renameDurably, writeAtomically } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import type { ClusterConfig } from './config.ts';
import { configShape, writeConfig } from './stored-config.ts';

export interface DataSwitch {
  /** Names in `data/`, in order. Each `to` is new, or is the `from` of an earlier rename. */
  readonly renames: readonly { readonly from: string; readonly to: string }[];
  readonly config: ClusterConfig;
}

const switchFile = ({ data }: ClusterLayout): string => join(data, 'switch.json');

/** The caller holds the cluster's lock, and has stopped the store. */
export async function switchData(layout: ClusterLayout, change: DataSwitch): Promise<void> {
  await writeAtomically(switchFile(layout), JSON.stringify(change));
  await finishDataSwitch(layout).catch((cause: unknown) => {
    throw new Failure(`Cannot put the new data in place; the next ${hintFor(layout, 'up')} does it`, { cause });
  });
}

/**
 * Call it under the cluster's lock, before a store member starts.
 * @returns whether a switch was unfinished
 */
export async function finishDataSwitch(layout: ClusterLayout): Promise<boolean> {
  const file = switchFile(layout);
  const change = readJsonFile<DataSwitch>(file, { renames: [{ from: 'string', to: 'string' }], config: configShape });
  if (change === 'missing') {
    return false;
  }
  if (change === 'damaged') {
    throw new Failure(
      `Cannot finish an interrupted restore or recovery, as ${file} is damaged: delete it and run that command again. The previous data is in ${layout.data}`,
    );
  }
  for (const rename of change.renames) {
    const from = join(layout.data, rename.from);
    const to = join(layout.data, rename.to);
    if (existsSync(from) && !existsSync(to)) {
      await renameDurably(from, to);
    }
  }
  await writeConfig(layout, change.config);
  await rm(file);
  return true;
}
