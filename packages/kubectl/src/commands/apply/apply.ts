// `apply`: makes the objects in the cluster match the user's files.
//
// The problem. A live object has fields from three sources: the user's file, the server's defaults, and other writers,
// such as an autoscaler that sets `replicas`. Replacing the object would erase the last two. Merging the file into it
// would never remove a field that the user has deleted from the file.
//
// The idea. Each apply records the file in an annotation. The next one compares three versions: that record, the new
// file and the live object. It sends one patch, which sets what differs between the file and the live object, and
// deletes what the record has and the file lacks. With --server-side the API server keeps such records instead.
//
// The invariant. A field that neither the file nor the record names is left alone, so applying twice changes nothing.
//
// An object that was created without the annotation shows what happens without it: fields that are removed from the
// file stay, which is why `applyOne` warns. `applyOne` is the place to start reading.
//
// Upstream: k8s.io/kubectl/pkg/cmd/apply/apply.go.

import type { ApiObject } from '@wherry/api';
import { isConflict, statusErrorOf } from '@wherry/api';
import { unlessNotFound } from '@wherry/client';
import type { Json } from '@wherry/formats';
import { isObject, jsonEqual, ownValue } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { CommandError } from '../../errors/command-error.ts';
import { deleteOptions, deleteTarget, waitUntilGone } from '../../objects/deletion.ts';
import { LAST_APPLIED, lastAppliedOf, withLastApplied, withoutNullFields } from '../../objects/last-applied.ts';
import {
  type MappedObject,
  mapManifests,
  nameOf,
  scopeOf,
  selectManifests,
  withoutVersion,
} from '../../objects/manifest-mapping.ts';
import { applyPatchOf, patchBetween, patchLocally } from '../../objects/patches.ts';
import { report } from '../../objects/report.ts';
import { recorded, writeOptions } from '../../objects/write.ts';
import { type PrintedObject, parseOutput, printObjects } from '../../printers/printer.ts';
import { deadlineAfter } from '../../session/poll.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { ApplyFlags, ServerSideFlags } from './command.ts';
import { prunable, prunedResources } from './prune.ts';
import { applyServerSide } from './server-side.ts';

export const FIELD_MANAGER = 'wherry-client-side-apply';

export async function apply(context: Context, flags: ApplyFlags): Promise<void> {
  checkServerSide(flags);
  checkPrune(flags);
  const selected = await selectManifests(context, flags);
  if (selected.length === 0) {
    throw new CommandError('no objects passed to apply');
  }

  await withSession(context, flags, async (session) => {
    using errors = new ErrorReporter(context);
    const results: PrintedObject[] = [];
    const kept: MappedObject[] = [];
    const pruned = flags.prune === true ? await prunedResources(session, flags.pruneAllowlist) : [];
    const printsAsList =
      !['table', 'name'].includes(parseOutput(flags.output, context.machine).kind) && selected.length > 1;

    for (const mapped of await mapManifests(session, selected)) {
      let stage = 'applying';
      const applied = await errors.attempt(
        () =>
          applyOne(session, mapped, flags, (name) => {
            stage = name;
          }),
        () => `when ${stage} "${mapped.source}"`,
      );
      if (applied === undefined) {
        continue;
      }
      kept.push(mapped);
      if (printsAsList) {
        results.push({ resource: mapped.resource, object: applied.object });
      } else {
        await report(context, flags, mapped.resource, applied.object, applied.done);
      }
    }

    const format = parseOutput(flags.output, context.machine);
    if (results.length > 0 && format.kind !== 'table') {
      await context.terminal.write(
        printObjects(format, results, false, { managedFields: flags.showManagedFields === true }),
      );
    }

    // After a failure the kept objects are incomplete, and pruning would delete too much.
    if (kept.length < selected.length) {
      return;
    }
    for await (const { resource, namespace, object } of prunable(session, pruned, kept, flags.selector)) {
      const options = { ...deleteOptions(flags), dryRun: flags.dryRun === 'server' };
      const target = { resource, namespace, name: nameOf(object) };
      const deleted =
        flags.dryRun === 'client' ? undefined : await unlessNotFound(deleteTarget(session, target, options));
      if (deleted !== undefined && flags.wait === true && flags.dryRun === 'none') {
        await waitUntilGone(session, deleted, deadlineAfter(session, flags.timeout));
      }
      await report(context, flags, resource, object, 'pruned');
    }
  });
}

function checkPrune({ prune, all, selector, serverSide, force, dryRun }: ApplyFlags): void {
  if (force === true && (prune === true || serverSide === true || dryRun === 'server')) {
    throw new CommandError('--force cannot be used with --prune, --server-side or --dry-run=server');
  }
  if (all === true && selector) {
    throw new CommandError('cannot set --all and --selector at the same time');
  }
  if (prune === true && all !== true && !selector?.trim()) {
    throw new CommandError(
      'all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector',
    );
  }
  if (prune === true && serverSide === true) {
    throw new CommandError("--prune is in alpha and doesn't currently work on objects created by server-side apply");
  }
}

export function checkServerSide({ serverSide, forceConflicts, dryRun, subresource }: ServerSideFlags): void {
  if (subresource !== undefined && serverSide !== true) {
    throw new CommandError('--subresource can only be specified for --server-side');
  }
  if (forceConflicts === true && serverSide !== true) {
    throw new CommandError('--force-conflicts only works with --server-side');
  }
  if (serverSide === true && dryRun === 'client') {
    throw new CommandError("--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)");
  }
}

interface Applied {
  readonly object: ApiObject;
  readonly done: 'created' | 'configured' | 'unchanged' | 'serverside-applied';
}

/** @param setStage called before each request, so that an error message can name the stage that failed */
async function applyOne(
  session: Session,
  mapped: MappedObject,
  flags: ApplyFlags,
  setStage: (stage: string) => void,
): Promise<Applied> {
  const { resource, namespace } = mapped;
  const name = nameOf(mapped.object);
  if (flags.serverSide === true) {
    setStage('applying');
    return { object: await applyServerSide(session, mapped, flags), done: 'serverside-applied' };
  }

  const object = withLastApplied(recorded(mapped.object, flags));
  const options = writeOptions(flags, namespace, FIELD_MANAGER);
  const live = await unlessNotFound(session.client.get(resource, name, scopeOf(namespace)));
  if (live === undefined) {
    if (flags.dryRun === 'client') {
      return { object, done: 'created' };
    }
    setStage('creating');
    const created = await session.client.create(resource, withoutVersion(withoutNullFields(object)), options);
    return { object: created, done: 'created' };
  }

  const last = lastAppliedOf(live);
  if (last === undefined && flags.dryRun !== 'client') {
    session.terminal.err(
      `Warning: resource ${resource.resource}/${name} is missing the kubectl.kubernetes.io/last-applied-configuration annotation which is required by wherry apply. wherry apply should only be used on resources created declaratively by either wherry create --save-config or wherry apply. The missing annotation will be patched automatically.`,
    );
  }

  setStage('patching');
  const patch = applyPatchOf(live, object, last ?? {});
  if (patch === undefined) {
    return { object: live, done: 'unchanged' };
  }
  if (!flags.overwrite) {
    refuseOverwrite(patch.body, patchBetween(last ?? {}, live)?.body, '');
  }
  if (flags.dryRun === 'client') {
    return { object: patchLocally(live, patch), done: 'configured' };
  }
  try {
    return {
      object: await session.client.patch(resource, name, patch.body, { ...options, type: patch.type }),
      done: 'configured',
    };
  } catch (error) {
    const isRefused = isConflict(error) || statusErrorOf(error)?.reason === 'Invalid';
    if (flags.force !== true || !isRefused) {
      throw error;
    }
  }

  const deleted = await deleteTarget(session, { resource, namespace, name }, deleteOptions(flags));
  await waitUntilGone(session, deleted, deadlineAfter(session, flags.timeout));
  try {
    // As with kubectl, the nulls stay here, so a blank label becomes the empty string.
    return { object: await session.client.create(resource, withoutVersion(object), options), done: 'configured' };
  } catch (error) {
    // The manifest itself is invalid, so the object is put back.
    await session.client.create(resource, withoutVersion(live), options);
    throw error;
  }
}

/**
 * Implements --overwrite=false.
 * @param changed what others have changed since the last apply
 */
function refuseOverwrite(patch: unknown, changed: unknown, path: string): void {
  if (changed === undefined || path.endsWith(LAST_APPLIED)) {
    return;
  }
  if (isObject(patch) && isObject(changed)) {
    for (const [key, value] of Object.entries(patch)) {
      refuseOverwrite(value, ownValue(changed, key), `${path}.${key}`);
    }
  } else if (!jsonEqual(patch as Json, changed as Json)) {
    throw new CommandError(`${path} has changed since the last apply, and --overwrite is false`);
  }
}
