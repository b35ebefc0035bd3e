import { type ApiObject, isConflict, isNotFound, statusErrorOf } from '@wherry/api';
import { messageOf, withoutUndefined } from '@wherry/formats';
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
  const isForced = flags.forceConflicts === true;
  const sendTakingOver = async (): Promise<ApiObject> => {
    try {
      return await send(isForced);
    } catch (error) {
      // The server lets only the manager "kubectl" take fields from a client-side apply without a conflict.
      const mayTakeOver = flags.fieldManager === undefined && (await isConflictWithClientSide(session, mapped, error));
      if (!mayTakeOver) {
        throw error;
      }
      return send(true);
    }
  };
  try {
    const applied = await sendTakingOver();
    const needsMigration =
      flags.dryRun === 'none' && subresource === undefined && clientSideManager(applied) !== undefined;
    if (!needsMigration) {
      return applied;
    }
    await migrate(session, mapped, fieldManager);
    // This removes the fields that only the client-side apply had set.
    return await send(isForced);
  } catch (error) {
    if (!isConflict(error)) {
      throw error;
    }
    throw new CommandError(`${messageOf(error)}\n${conflictHelp}`, { cause: error });
  }
}

/** Whether the error is a conflict, and all its fields belong to the object's client-side apply. */
async function isConflictWithClientSide(session: Session, mapped: MappedObject, error: unknown): Promise<boolean> {
  if (!isConflict(error)) {
    return false;
  }
  const { resource, namespace, object } = mapped;
  const manager = clientSideManager(await session.client.get(resource, nameOf(object), scopeOf(namespace)));
  const causes = statusErrorOf(error)?.status.details?.causes ?? [];
  return causes.length > 0 && causes.every(({ message }) => message?.startsWith(`conflict with "${manager}"`));
}

/** Gives the fields of the client-side apply to this manager. */
async function migrate(session: Session, mapped: MappedObject, toManager: string): Promise<void> {
  const { resource, namespace, object } = mapped;
  const name = object.metadata?.name ?? '';
  for (let attempt = 0; attempt < MIGRATIONS_MAX; attempt += 1) {
    try {
      const live = await session.client.get(resource, name, scopeOf(namespace));
      const fromManager = clientSideManager(live);
      const patch = fromManager === undefined ? undefined : migrationPatch(live, fromManager, toManager);
      if (patch !== undefined) {
        await session.client.patch(resource, name, patch, { ...scopeOf(namespace), type: 'json' });
      }
      return;
    } catch (error) {
      if (isNotFound(error)) {
        return;
      }
      if (!isConflict(error)) {
        throw error;
      }
    }
  }
}
