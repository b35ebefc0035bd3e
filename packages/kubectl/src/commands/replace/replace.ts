// Upstream: k8s.io/kubectl/pkg/cmd/replace/replace.go.

import { isNotFound } from '@wherry/api';
import { withoutUndefined } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { CommandError } from '../../errors/command-error.ts';
import {
  type MappedObject,
  mapManifest,
  readManifests,
  scopeOf,
  withoutVersion,
} from '../../objects/manifest-mapping.ts';
import { report } from '../../objects/report.ts';
import { waitUntilGone } from '../../objects/wait-for-deletion.ts';
import { writeOptions } from '../../objects/write.ts';
import { qualifiedName } from '../../printers/printer.ts';
import { deadlineAfter } from '../../session/poll.ts';
import { type Session, withSession } from '../../session/session.ts';
import { LAST_APPLIED, withLastApplied } from '../apply/last-applied.ts';
import type { ReplaceFlags } from './command.ts';

export async function replace(context: Context, flags: ReplaceFlags): Promise<void> {
  if (flags.filename === undefined) throw new CommandError('must specify --filename to replace');
  if (flags.force === true && flags.dryRun !== 'none')
    throw new CommandError('--dry-run can not be used when --force is set');
  const manifests = await readManifests(flags.filename, flags.recursive);
  if (manifests.length === 0) throw new CommandError('no objects passed to replace');
  await withSession(context, flags, async (session) => {
    const errors = new ErrorReporter(context);
    const mapped: (MappedObject & { readonly source: string })[] = [];
    for (const { object, source } of manifests)
      mapped.push({ ...(await mapManifest(session, object, source)), source });
    // Delete all objects before creating any, so that related objects are replaced together.
    if (flags.force === true) for (const item of mapped) await errors.attempt(() => removeOne(session, item, flags));
    for (const item of mapped) {
      await errors.attempt(() => replaceOne(session, item, flags), `when replacing "${item.source}"`);
    }
  });
}

async function removeOne(session: Session, mapped: MappedObject, flags: ReplaceFlags): Promise<void> {
  const { resource, namespace } = mapped;
  const name = mapped.object.metadata?.name ?? '';
  const seconds = Number(flags.gracePeriod);
  const options = { ...scopeOf(namespace), ...(seconds < 0 ? {} : { gracePeriodSeconds: seconds }) };
  let uid: string | undefined;
  try {
    uid = (await session.client.get(resource, name, scopeOf(namespace))).metadata?.uid;
    await session.client.delete(resource, name, options);
  } catch (error) {
    if (isNotFound(error)) return;
    throw error;
  }

  await waitUntilGone(session, { resource, namespace, name, uid }, deadlineAfter(session, flags.timeout));
  session.terminal.out(`${qualifiedName(resource)} "${name}" deleted`);
}

async function replaceOne(session: Session, mapped: MappedObject, flags: ReplaceFlags): Promise<void> {
  const { resource, namespace } = mapped;
  const isApplied = mapped.object.metadata?.annotations?.[LAST_APPLIED] !== undefined;
  const object = flags.saveConfig === true || isApplied ? withLastApplied(mapped.object) : mapped.object;
  const options = writeOptions(flags, namespace, 'wherry-replace');
  const send = () =>
    flags.force === true
      ? session.client.create(resource, withoutVersion(object), options)
      : session.client.update(resource, object, {
          ...options,
          ...withoutUndefined({ subresource: flags.subresource }),
        });
  await report(session, flags, resource, flags.dryRun === 'client' ? object : await send(), 'replaced');
}
