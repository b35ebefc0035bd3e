// Upstream: k8s.io/kubectl/pkg/cmd/patch/patch.go.

import { readFileSync } from 'node:fs';
import type { ApiObject } from '@wherry/api';
import { decodeText, type PatchType, readDocuments, yamlProblem } from '@wherry/client';
import { withoutUndefined } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { CommandError } from '../../errors/command-error.ts';
import { report } from '../../objects/report.ts';
import { fetchTarget, forEachTarget, type Target } from '../../objects/targets.ts';
import { writeOptions } from '../../objects/write.ts';
import type { Session } from '../../session/session.ts';
import type { PatchFlags } from './command.ts';

export function patch(context: Context, args: readonly string[], flags: PatchFlags): Promise<void> {
  const { type } = flags;
  if (type !== 'json' && type !== 'merge' && type !== 'strategic') {
    throw new CommandError(`--type must be one of [json merge strategic], not "${type}"`);
  }
  const changes = readPatch(flags);
  return forEachTarget(context, args, flags, (session, target) => patchOne(session, target, changes, type, flags));
}

function readPatch(flags: PatchFlags): unknown {
  if (flags.patch !== undefined && flags.patchFile !== undefined) {
    throw new CommandError('cannot specify --patch and --patch-file together');
  }
  const text = flags.patchFile === undefined ? flags.patch : decodeText(readFileSync(flags.patchFile));
  if (text === undefined || text === '') {
    throw new CommandError('must specify --patch or --patch-file containing the contents of the patch');
  }
  try {
    return readDocuments(text)[0];
  } catch (cause) {
    throw new CommandError(`unable to parse "${text}": ${yamlProblem(cause)}`, { cause });
  }
}

async function patchOne(
  session: Session,
  target: Target,
  changes: unknown,
  type: PatchType,
  flags: PatchFlags,
): Promise<void> {
  const { resource, namespace, name } = target;
  const { subresource } = flags;
  const before = await fetchTarget(session, target);
  const options = {
    ...writeOptions(flags, namespace, 'wherry-patch'),
    ...withoutUndefined({ subresource }),
    type,
    dryRun: flags.dryRun !== 'none',
  };
  const after = await session.client.patch<ApiObject>(resource, name, changes, options);
  const isUnchanged = before.metadata?.resourceVersion === after.metadata?.resourceVersion && flags.dryRun === 'none';
  const shown = subresource === 'scale' ? await session.discovery.scale() : resource;
  await report(session, flags, shown, after, isUnchanged ? 'patched (no change)' : 'patched');
}
