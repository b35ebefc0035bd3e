// Upstream: k8s.io/kubectl/pkg/cmd/patch/patch.go.
import type { ApiObject } from '@wherry/api';
import { decodeText } from '@wherry/client';
import type { Json } from '@wherry/formats';
import { jsonEqual, withoutUndefined } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { CommandError } from '../../errors/command-error.ts';
import type { Patch } from '../../objects/patches.ts';
import { parsePatch, patchBetween, patchLocally } from '../../objects/patches.ts';
import { report } from '../../objects/report.ts';
import type { Target } from '../../objects/targets.ts';
import { fetchTarget, forEachTarget } from '../../objects/targets.ts';
import { recorded, writeOptions } from '../../objects/write.ts';
import type { Session } from '../../session/session.ts';
import type { PatchFlags } from './command.ts';

export function patch(context: Context, args: readonly string[], flags: PatchFlags): Promise<void> {
  if (flags.patch !== undefined && flags.patchFile !== undefined) {
    throw new CommandError('cannot specify --patch and --patch-file together');
  }
  const text = flags.patchFile === undefined ? flags.patch : decodeText(context.machine.readFile(flags.patchFile));
  if (!text) {
    throw new CommandError('must specify --patch or --patch-file containing the contents of the patch');
  }
  const changes = parsePatch('--type', flags.type, text);
  return forEachTarget(context, args, flags, (session, target) => patchOne(session, target, changes, flags));
}

async function patchOne(session: Session, target: Target, changes: Patch, flags: PatchFlags): Promise<void> {
  const { client, isLocal } = session;
  const { resource, namespace, name } = target;
  const options = {
    ...writeOptions(flags, namespace, 'wherry-patch'),
    ...withoutUndefined({ subresource: flags.subresource }),
  };
  const before = isLocal ? await fetchTarget(session, target) : await client.get(resource, name, options);
  const send = async (object: ApiObject, patch: Patch) =>
    isLocal || flags.dryRun === 'client'
      ? patchLocally(object, patch)
      : client.patch(resource, name, patch.body, { ...options, type: patch.type });
  const patched = await send(before, changes);
  const record = patchBetween(patched, recorded(patched, flags));
  const after = record === undefined ? patched : await send(patched, record);
  const shown = flags.subresource === 'scale' ? await session.discovery.scale() : resource;
  const done = jsonEqual(before as Json, patched as Json) ? 'patched (no change)' : 'patched';
  // kubectl does not mention a dry run here.
  await report(session, { ...flags, dryRun: 'none' }, shown, after, done);
}
