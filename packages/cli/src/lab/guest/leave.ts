// Puts a cluster back as a run found it. The run does that itself, or a later command if the run was killed.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { readConnection } from '@wherry/client';
import { describeError } from '@wherry/kubectl/failure';
import { undoWrites } from '@wherry/lab';
import type { Context } from '../../context/context.ts';
import { observeDaemons } from '../../daemons/records.ts';
import { layoutAt } from '../../state/layout.ts';
import { clusterUid, withHostClient } from './host-client.ts';
import { JournalFile } from './journal-file.ts';
import type { Place } from './place.ts';
import { restoreDaemons } from './restore-daemons.ts';
import { readVisit, removeVisit, type Visit } from './visit-record.ts';

/** Longer than the default grace period of a pod, and the deletion of a namespace after it. */
const UNDO_MS_MAX = 120_000;
/** How long an API server may take to answer again after the run's faults. */
const RECOVERY_MS_MAX = 60_000;
const RETRY_MS = 500;
/** After a week, the record for a cluster that does not answer is dropped. */
const RECORD_MS_MAX = 7 * 24 * 3_600_000;

/**
 * The caller holds the place. Ctrl-C does not interrupt this.
 * @returns `postponed` if the cluster does not answer; its record then stays for a later command
 */
export async function leave(
  caller: Context,
  place: Place,
  { isOwnRun = false } = {},
): Promise<'undone' | 'partly undone' | 'postponed'> {
  const context = { ...caller, signal: new AbortController().signal };
  const { terminal, clock } = context;
  const visit = readVisit(place);
  if (typeof visit === 'string' || visit.folder !== place.folder) {
    await removeVisit(place);
    if (visit === 'damaged') {
      terminal.err(`Cannot undo what a run has changed on cluster "${place.name}": its record is damaged`);
    }
    return visit === 'damaged' ? 'partly undone' : 'undone';
  }
  const { daemons, experiment, server, kubeconfig } = visit;
  const layout = layoutAt(place.folder);
  const isStoppedByUser = daemons?.verbs.includes('down') === false && observeDaemons(layout).length === 0;
  if (isStoppedByUser) {
    return 'postponed';
  }

  const subject = `what ${isOwnRun ? 'the' : 'an earlier'} run of ${experiment} has changed on ${server}`;
  terminal.err(`Undoing ${subject}`);
  const problems: string[] = [];
  if (daemons !== undefined) {
    await restoreDaemons(context, layout, daemons).catch((error: unknown) => problems.push(describeError(error)));
  }
  const found = await findCluster(context, visit, isOwnRun || daemons !== undefined ? RECOVERY_MS_MAX : 0);
  if (found.kind === 'silent' && clock.now() < visit.startedMs + RECORD_MS_MAX) {
    terminal.err(`Cannot undo that yet, so the next command of the lab will try again. ${found.why}`);
    return 'postponed';
  }
  if (found.kind === 'same') {
    const entries = new JournalFile(context, place).entries();
    problems.push(...(await withHostClient(kubeconfig, (client) => undoWrites(client, entries, clock, UNDO_MS_MAX))));
  } else if (found.kind === 'silent') {
    problems.push(found.why);
  }
  for (const name of visit.files) {
    await rm(join(place.folder, name), { recursive: true, force: true });
  }
  await removeVisit(place);
  if (problems.length === 0) {
    return 'undone';
  }
  terminal.err([`Cannot undo all of ${subject}:`, ...problems].join('\n  '));
  return 'partly undone';
}

type Found = { readonly kind: 'same' | 'replaced' } | { readonly kind: 'silent'; readonly why: string };

async function findCluster(context: Context, { kubeconfig, server, uid }: Visit, waitMs: number): Promise<Found> {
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
