// A run on a cluster that it did not make.

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readConnection } from '@wherry/client';
import { Failure } from '@wherry/kubectl/failure';
import { allSteps, type Experiment, type Journal, splitArguments } from '@wherry/lab';
import { VISIT_VARIABLE } from '../../context/visit-variable.ts';
import type { LabContext } from '../../lab-host/lab-context.ts';
import { type Place, tidyCommand, visitsFolder } from '../../state/lab-runs.ts';
import type { ClusterLayout } from '../../state/layout.ts';
import { clusterUid } from './host-client.ts';
import { JournalFile } from './journal-file.ts';
import { leave } from './leave.ts';
import { inTurnToTidy, withPlace } from './place.ts';
import { readVisit, type Visit, writeVisit } from './visit-record.ts';

export interface Stay {
  /** Commands that run with this context note their writes in the journal. */
  readonly context: LabContext;
  readonly journal: Journal;
  /** What `{{folder}}` stands for. */
  readonly folder: string;
}

/**
 * Runs `work`, and then puts the cluster back as it was, however that ends.
 * @param host a cluster of `wherry up`, or how any other is reached
 * @throws Failure if another run is using the cluster
 */
export async function withVisit(
  context: LabContext,
  host: ClusterLayout | Pick<Visit, 'kubeconfig' | 'flag'>,
  experiment: Experiment,
  work: (stay: Stay) => Promise<void>,
): Promise<void> {
  const { kubeconfig } = host;
  const { server } = readConnection(kubeconfig);
  const place = 'folder' in host ? host : placeOfServer(context, server);
  const { folder } = place;
  // The watcher of a run that was killed may still be at work.
  await inTurnToTidy(context, place, async () => undefined);
  await withPlace(context, place, async () => {
    const uid = await clusterUid(context, kubeconfig);
    const earlier = readVisit(place);
    // The record of another cluster, as in a copy of a folder, is of no use here.
    if (earlier === 'damaged' || (earlier !== 'missing' && earlier.folder === folder && earlier.uid === uid)) {
      throw new Failure(
        `An interrupted run has left changes on cluster "${place.name}": "${tidyCommand(context, place)}" takes them back`,
      );
    }
    const commands = commandsOf(experiment);
    const named = commands.flat().flatMap((word) => /\{\{folder\}\}\/([\w-][\w.-]*)$/.exec(word)?.[1] ?? []);
    await writeVisit(place, {
      folder,
      experiment: experiment.name,
      pid: context.pid,
      kubeconfig,
      ...('flag' in host && { flag: host.flag }),
      server,
      uid,
      files: named.filter((name) => !existsSync(join(folder, name))),
    });
    try {
      const environment = { ...context.environment, [VISIT_VARIABLE]: folder };
      await work({ context: { ...context, environment }, journal: new JournalFile(context, place), folder });
    } finally {
      if (!(await leave(context, place, { waits: true }))) {
        process.exitCode ||= 1;
      }
    }
  });
}

function placeOfServer(context: LabContext, server: string): Place {
  const hash = createHash('sha256').update(server).digest('hex').slice(0, 16);
  return { name: server, folder: join(visitsFolder(context), hash) };
}

function commandsOf({ steps }: Experiment): readonly (readonly string[])[] {
  return allSteps(steps).flatMap((step) => {
    if (step.kind === 'run') {
      return [splitArguments(step.command)];
    }
    return 'condition' in step && step.condition.kind === 'run' ? [splitArguments(step.condition.run)] : [];
  });
}
