// A run on a cluster that it did not make.
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readConnection } from '@wherry/client';
import { Failure } from '@wherry/kubectl/failure';
import { allSteps, type Experiment, type Journal, splitArguments } from '@wherry/lab';
import type { Context } from '../../context/context.ts';
import { processCluster } from '../../processes/process-cluster.ts';
import { readFaults } from '../../state/fault-records.ts';
import type { ClusterLayout } from '../../state/layout.ts';
import { requireConfig } from '../../state/stored-config.ts';
import { clusterUid } from './host-client.ts';
import { JournalFile } from './journal-file.ts';
import { leave } from './leave.ts';
import { type Place, visitsFolder, withPlace } from './place.ts';
import { type FoundDaemons, writeVisit } from './visit-record.ts';
import { VISIT_VARIABLE } from './visit-variable.ts';

export interface Stay {
  /** Its commands note their writes in the journal. */
  readonly context: Context;
  readonly journal: Journal;
  /** What `{{folder}}` stands for. */
  readonly folder: string;
}

/**
 * Runs `work`, and then puts the cluster back as it was, however that ends.
 * @param host a cluster of `wherry up`, or the path of a kubeconfig
 * @throws Failure if another run is using the cluster
 */
export async function withVisit(
  context: Context,
  host: ClusterLayout | string,
  experiment: Experiment,
  work: (stay: Stay) => Promise<void>,
): Promise<void> {
  const kubeconfig = typeof host === 'string' ? host : host.kubeconfig;
  const { server } = readConnection(kubeconfig);
  const place = typeof host === 'string' ? placeOfServer(context, server) : host;
  const { folder } = place;
  await withPlace(context, place, async () => {
    const uid = await clusterUid(context, kubeconfig);
    if ((await leave(context, place)) === 'postponed') {
      throw new Failure(`Cannot run on cluster "${place.name}" until what an earlier run has changed is undone`);
    }
    const commands = commandsOf(experiment);
    const named = commands.flat().flatMap((word) => /\{\{folder\}\}\/([\w-][\w.-]*)$/.exec(word)?.[1] ?? []);
    await writeVisit(place, {
      folder,
      experiment: experiment.name,
      startedMs: context.clock.now(),
      kubeconfig,
      server,
      uid,
      files: named.filter((name) => !existsSync(join(folder, name))),
      ...(typeof host !== 'string' && { daemons: await findDaemons(context, host, experiment) }),
    });
    try {
      const environment = { ...context.environment, [VISIT_VARIABLE]: folder };
      await work({ context: { ...context, environment }, journal: new JournalFile(context, place), folder });
    } finally {
      if ((await leave(context, place, { isOwnRun: true })) !== 'undone') {
        process.exitCode ||= 1;
      }
    }
  });
}

function placeOfServer(context: Context, server: string): Place {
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

async function findDaemons(context: Context, layout: ClusterLayout, experiment: Experiment): Promise<FoundDaemons> {
  const members = await processCluster(context, layout).members();
  return {
    states: Object.fromEntries(members.map(({ name, state, backingOff }) => [name, backingOff ? 'running' : state])),
    faults: readFaults(layout).map(({ id }) => id),
    verbs: [...new Set(commandsOf(experiment).map(([verb = '']) => verb))],
    hasFaults: allSteps(experiment.steps).some(({ kind }) => kind === 'fault'),
    extraFlags: requireConfig(layout).extraFlags ?? {},
  };
}
