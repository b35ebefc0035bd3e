// Puts a cluster back as a run found it. The run does that itself, or its watcher if it is killed, or `wherry lab tidy`.

import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { readConnection } from '@wherry/client';
import { describeError } from '@wherry/kubectl/failure';
import { undoWrites } from '@wherry/lab';
import type { LabContext } from '../../lab-host/lab-context.ts';
import { hasRecord } from '../../state/folder-contents.ts';
import { type Place, tidyCommand, visitFileOf } from '../../state/lab-runs.ts';
import { layoutAt } from '../../state/layout.ts';
import { clusterUid, withHostClient } from './host-client.ts';
import { JournalFile } from './journal-file.ts';
import { restoreDaemons } from './restore-daemons.ts';
import { readVisit, removeVisit, type Visit } from './visit-record.ts';

/** Longer than the default grace period of a pod, and the deletion of a namespace after it. */
const UNDO_MS_MAX = 120_000;
/** How long an API server may take to answer again after the run's faults. */
const RECOVERY_MS_MAX = 60_000;
const RETRY_MS = 500;

/**
 * The caller holds the place. Ctrl-C does not interrupt this. The record stays as long as another call could undo more.
 * @param waits whether the run has only just ended, so that the cluster may still be recovering from its faults
 * @returns whether nothing of the run is left
 */
export async function leave(
  caller: LabContext,
  place: Place,
  { waits }: { readonly waits: boolean },
): Promise<boolean> {
  const context = { ...caller, signal: new AbortController().signal };
  const { terminal, clock } = context;
  const visit = readVisit(place);
  if (typeof visit === 'string' || visit.folder !== place.folder) {
    await removeVisit(place);
    if (visit === 'damaged') {
      terminal.err(`Cannot undo what a run has changed on cluster "${place.name}": its record is damaged`);
    }
    return visit !== 'damaged';
  }
  const { experiment, server, kubeconfig } = visit;
  const layout = layoutAt(place.folder);
  const isOwn = hasRecord(layout, 'cluster');
  const subject = `what the run of ${experiment} has changed on ${server}`;
  terminal.err(`Undoing ${subject}`);
  const kept: string[] = [];
  const failed: string[] = [];
  await restoreDaemons(context, visit).then(
    (notes) => kept.push(...notes),
    (error: unknown) => failed.push(describeError(error)),
  );
  const own = isOwn ? await context.clusters.openVisited(context, visit) : undefined;
  const mayRecover = own === undefined ? waits : (await own.daemons()).length > 0;
  const found = await findCluster(context, visit, mayRecover ? RECOVERY_MS_MAX : 0);
  if (found.kind === 'same') {
    const journal = new JournalFile(context, place);
    const remains = await withHostClient(kubeconfig, (client) => undoWrites(client, journal, clock, UNDO_MS_MAX));
    kept.push(...remains.kept);
    failed.push(...remains.failed);
  } else if (found.kind === 'silent') {
    failed.push(found.why);
  }
  if (kept.length > 0) {
    terminal.err([`Not all of ${subject} is taken back:`, ...kept].join('\n  '));
  }
  if (failed.length > 0) {
    terminal.err([`Cannot undo all of ${subject}:`, ...failed].join('\n  '));
    terminal.err(`"${tidyCommand(context, place)}" tries again. To leave it as it is, delete ${visitFileOf(place)}`);
    return false;
  }
  for (const name of visit.files) {
    await rm(join(place.folder, name), { recursive: true, force: true });
  }
  await removeVisit(place);
  return kept.length === 0;
}

type Found = { readonly kind: 'same' | 'replaced' } | { readonly kind: 'silent'; readonly why: string };

async function findCluster(context: LabContext, { kubeconfig, server, uid }: Visit, waitMs: number): Promise<Found> {
  const { clock } = context;
  const endMs = clock.monotonicMs() + waitMs;
  for (;;) {
    try {
      if (readConnection(kubeconfig).server !== server) {
        return { kind: 'silent', why: `The current context of ${kubeconfig} is that of another cluster` };
      }
      return { kind: (await clusterUid(context, kubeconfig)) === uid ? 'same' : 'replaced' };
    } catch (error) {
      if (clock.monotonicMs() >= endMs) {
        return { kind: 'silent', why: describeError(error) };
      }
    }
    await clock.sleep(RETRY_MS);
  }
}
