import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { renameDurably } from '@wherry/daemon';
import { withoutUndefined } from '@wherry/formats';
import type { Cluster } from '@wherry/lab';
import { hintFor } from '@wherry/presets';
import { folderCluster } from '../../connection/folder-cluster.ts';
import { resourcePrefix } from '../../container/record.ts';
import { connectEngine } from '../../engine/docker.ts';
import { composeCluster } from '../compose-cluster.ts';
import { Project } from '../project.ts';
import { namesOf } from './plan.ts';
import { type ComposeRecord, readRecord } from './record.ts';

export const projectOf = (
  context: Context,
  layout: ClusterLayout,
  { engine }: Pick<ComposeRecord, 'engine'>,
): Project => new Project(connectEngine(engine), resourcePrefix(layout), context);

/** A Compose project that the lab has made. It has a folder in $WHERRY_HOME, so every command finds it by its name. */
export function madeCluster(caller: Context, layout: ClusterLayout): Cluster {
  const record = readRecord(layout);
  const { profile, failures, mitigations, bugs, hollowNodes } = record;
  const project = projectOf(caller, layout, record);
  return composeCluster(caller, {
    project,
    workers: namesOf(record, 'worker'),
    hollowNodes,
    resumeWith: hintFor(layout, 'up'),
    base: (context) => ({
      ...folderCluster(context, layout),
      kubeconfig: layout.kubeconfig,
      setup: async () => ({ profile, ...withoutUndefined({ failures, mitigations, bugs }) }),
      async loseData(member) {
        const dataDir = join(layout.data, member);
        const isRunning = (await project.daemons()).some(({ name, state }) => name === member && state !== 'gone');
        if (isRunning || !existsSync(dataDir)) {
          return undefined;
        }
        const aside = `${dataDir}.removed-${context.clock.now()}`;
        await renameDurably(dataDir, aside);
        return aside;
      },
    }),
  });
}
