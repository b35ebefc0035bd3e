// Upstream: k8s.io/kubectl/pkg/cmd/replace/replace.go.
import type { ApiObject } from '@wherry/api';
import { unlessNotFound } from '@wherry/client';
import { withoutUndefined } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { CommandError } from '../../errors/command-error.ts';
import { deleteOptions, deleteTarget, waitUntilGone } from '../../objects/deletion.ts';
import { LAST_APPLIED, withLastApplied } from '../../objects/last-applied.ts';
import {
  loadManifests,
  type MappedObject,
  mapManifests,
  nameOf,
  scopeOf,
  withoutVersion,
} from '../../objects/manifest-mapping.ts';
import { report } from '../../objects/report.ts';
import { recorded, sendRaw, writeOptions } from '../../objects/write.ts';
import { qualifiedName } from '../../printers/printer.ts';
import { deadlineAfter } from '../../session/poll.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { ReplaceFlags } from './command.ts';

export async function replace(context: Context, flags: ReplaceFlags): Promise<void> {
  if (flags.filename === undefined) {
    throw new CommandError('must specify --filename to replace');
  }
  if (flags.force === true && flags.dryRun !== 'none') {
    throw new CommandError('--dry-run can not be used when --force is set');
  }
  if (flags.force !== true && (flags.gracePeriod !== '-1' || flags.timeout !== '0s')) {
    throw new CommandError('--grace-period and --timeout must have --force specified');
  }
  const { raw } = flags;
  if (raw !== undefined) {
    if (flags.dryRun !== 'none') {
      throw new CommandError('--raw does not take --dry-run');
    }
    return withSession(context, flags, (session) => sendRaw(session, 'PUT', raw, flags));
  }
  const manifests = await loadManifests(context.machine, flags.filename, flags.recursive, context.environment);
  if (manifests.length === 0) {
    throw new CommandError('no objects passed to replace');
  }
  await withSession(context, flags, async (session) => {
    using errors = new ErrorReporter(context);
    const mapped = await mapManifests(session, manifests);
    // Delete all objects before creating any, so that related objects are replaced together.
    if (flags.force === true) {
      for (const item of mapped) {
        await errors.attempt(() => removeOne(session, item, flags));
      }
    }
    for (const item of mapped) {
      await errors.attempt(() => replaceOne(session, item, flags), `when replacing "${item.source}"`);
    }
  });
}

async function removeOne(
  session: Session,
  { resource, namespace, object }: MappedObject,
  flags: ReplaceFlags,
): Promise<void> {
  const name = nameOf(object);
  const deleted = await unlessNotFound(deleteTarget(session, { resource, namespace, name }, deleteOptions(flags)));
  if (deleted === undefined) {
    return;
  }
  if (flags.output === undefined) {
    session.terminal.out(`${qualifiedName(resource)} "${name}" deleted`);
  }
  await waitUntilGone(session, deleted, deadlineAfter(session, flags.timeout));
}

async function replaceOne(session: Session, mapped: MappedObject, flags: ReplaceFlags): Promise<void> {
  const { resource, namespace } = mapped;
  const isApplied = mapped.object.metadata?.annotations?.[LAST_APPLIED] !== undefined;
  const object = recorded(
    flags.saveConfig === true || isApplied ? withLastApplied(mapped.object) : mapped.object,
    flags,
  );
  const options = writeOptions(flags, namespace, 'wherry-replace');
  // A custom resource cannot be updated without a resourceVersion.
  const update = async () => {
    const { subresource } = flags;
    const versionOf = (one: ApiObject | undefined) => one?.metadata?.resourceVersion;
    const resourceVersion =
      versionOf(object) ||
      versionOf(await unlessNotFound(session.client.get(resource, nameOf(object), scopeOf(namespace))));
    const versioned = { ...object, metadata: { ...object.metadata, ...withoutUndefined({ resourceVersion }) } };
    return session.client.update(resource, versioned, { ...options, ...withoutUndefined({ subresource }) });
  };
  const send = () =>
    flags.force === true ? session.client.create(resource, withoutVersion(object), options) : update();
  await report(session, flags, resource, flags.dryRun === 'client' ? object : await send(), 'replaced');
}
