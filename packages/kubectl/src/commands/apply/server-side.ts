import { type ApiObject, isConflict, isNotFound, statusErrorOf } from '@wherry/api';
import { withoutUndefined } from '@wherry/formats';
import { CommandError } from '../../errors/command-error.ts';
import type { MappedObject } from '../../objects/manifest-mapping.ts';
import { nameOf, scopeOf } from '../../objects/manifest-mapping.ts';
import { recorded, writeOptions } from '../../objects/write.ts';
import type { Session } from '../../session/session.ts';
import type { ServerSideFlags } from './command.ts';
import { clientSideManager, migrationPatch } from './migrate.ts';

const FIELD_MANAGER = 'wherry';
/** Attempts at the migration when it conflicts with another writer. */
const MIGRATIONS_MAX = 5;

const conflictHelp = `Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).`;

export async function applyServerSide(
  session: Session,
  mapped: MappedObject,
  flags: ServerSideFlags,
): Promise<ApiObject> {
  const { resource, namespace, object } = mapped;
  const { fieldManager = FIELD_MANAGER, subresource } = flags;
  const options = {
    ...writeOptions(flags, namespace),
    ...withoutUndefined({ subresource }),
    fieldManager,
  };
  const send = (force: boolean) => session.client.apply(resource, recorded(object, flags), { ...options, force });
  try {
    const applied = await send(flags.forceConflicts === true).catch(async (error: unknown) => {
      // The server lets only the manager "kubectl" take fields from a client-side apply without a conflict.
      if (!isConflict(error) || flags.fieldManager !== undefined) throw error;
      const earlier = clientSideManager(await session.client.get(resource, nameOf(object), scopeOf(namespace)));
      const causes = statusErrorOf(error)?.status.details?.causes ?? [];
      const isOnlyWithEarlier = causes.every(({ message }) => message?.startsWith(`conflict with "${earlier}"`));
      if (causes.length === 0 || !isOnlyWithEarlier) throw error;
      return send(true);
    });
    if (flags.dryRun !== 'none' || subresource !== undefined || clientSideManager(applied) === undefined)
      return applied;
    await migrate(session, mapped, fieldManager);
    // This removes the fields that only the client-side apply had set.
    return await send(flags.forceConflicts === true);
  } catch (error) {
    throw isConflict(error)
      ? new CommandError(`${(error as Error).message}\n${conflictHelp}`, { cause: error })
      : error;
  }
}

async function migrate(session: Session, mapped: MappedObject, toManager: string): Promise<void> {
  const { resource, namespace, object } = mapped;
  const name = object.metadata?.name ?? '';
  for (let attempt = 0; attempt < MIGRATIONS_MAX; attempt += 1) {
    try {
      const live = await session.client.get(resource, name, scopeOf(namespace));
      const fromManager = clientSideManager(live);
      const patch = fromManager === undefined ? undefined : migrationPatch(live, fromManager, toManager);
      if (patch !== undefined)
        await session.client.patch(resource, name, patch, { ...scopeOf(namespace), type: 'json' });
      return;
    } catch (error) {
      if (isNotFound(error)) return;
      if (!isConflict(error)) throw error;
    }
  }
}
