// Upstream: k8s.io/kubectl/pkg/cmd/patch/patch.go.
import { readFileSync } from 'node:fs';
import type { ApiObject } from '@wherry/api';
import { decodeText, readDocuments, yamlProblem } from '@wherry/client';
import type { Context } from '../../command-line/context.ts';
import { parseDryRun } from '../../command-line/dry-run.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { CommandError } from '../../errors/command-error.ts';
import { scopeOf } from '../../objects/manifest-mapping.ts';
import { report } from '../../objects/report.ts';
import { fetchTarget, resolveTargets, type Target } from '../../objects/targets.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { PatchFlags } from './command.ts';

type PatchType = 'json' | 'merge' | 'strategic';

export function patch(context: Context, args: readonly string[], flags: PatchFlags): Promise<void> {
  const { type } = flags;
  if (type !== 'json' && type !== 'merge' && type !== 'strategic') {
    throw new CommandError(`--type must be one of [json merge strategic], not "${type}"`);
  }
  const changes = readPatch(flags);
  return withSession(context, flags, async (session) => {
    const errors = new ErrorReporter(context);
    for (const target of await resolveTargets(session, args, flags)) {
      await errors.attempt(() => patchOne(context, session, target, changes, type, flags));
    }
  });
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
    throw new CommandError(`unable to parse "${text}": ${yamlProblem(cause)}`, {
      cause,
    });
  }
}

async function patchOne(
  context: Context,
  session: Session,
  target: Target,
  changes: unknown,
  type: PatchType,
  flags: PatchFlags,
): Promise<void> {
  const { resource, namespace, name } = target;
  const strategy = parseDryRun(flags.dryRun);
  const { subresource } = flags;
  const before = await fetchTarget(session, target);
  const options = {
    ...scopeOf(namespace),
    ...(subresource === undefined ? {} : { subresource }),
    type,
    dryRun: strategy !== 'none',
    fieldManager: 'wherry-patch',
  };
  const after = await session.client.patch<ApiObject>(resource, name, changes, options);
  const isUnchanged = before.metadata?.resourceVersion === after.metadata?.resourceVersion && strategy === 'none';
  const shown = subresource === 'scale' ? await session.discovery.scale() : resource;
  await report(context, flags, shown, after, isUnchanged ? 'patched (no change)' : 'patched');
}
