// Upstream: k8s.io/kubectl/pkg/cmd/label/label.go, and cmd/annotate/annotate.go.
import type { ApiObject } from '@wherry/api';
import { labelValueProblems } from '@wherry/api';
import { ownValue, withoutUndefined } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { sortedEntries } from '../../describers/outline.ts';
import { CommandError } from '../../errors/command-error.ts';
import { patchLocally } from '../../objects/patches.ts';
import { report } from '../../objects/report.ts';
import { fetchTarget, resolveTargets, type Target } from '../../objects/targets.ts';
import { recorded, writeOptions } from '../../objects/write.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { LabelFlags } from './command.ts';

type Field = 'labels' | 'annotations';
/** A null value removes the key. */
type Changes = ReadonlyMap<string, string | null>;

export function change(context: Context, field: Field, args: readonly string[], flags: LabelFlags): Promise<void> {
  const isChange = (arg: string) => (arg.includes('=') || arg.endsWith('-')) && !arg.startsWith('-');
  const changes = parseChanges(args.filter(isChange));
  if (field === 'labels') {
    for (const [key, value] of changes) {
      const problems = labelValueProblems(value ?? '');
      if (problems.length > 0) {
        throw new CommandError(`invalid label value: "${key}=${value}": ${problems.join('; ')}`);
      }
    }
  }
  if (changes.size === 0 && flags.list !== true) {
    throw new CommandError(`at least one ${field === 'labels' ? 'label' : 'annotation'} update is required`);
  }
  return withSession(context, flags, async (session) => {
    const names = args.filter((arg) => !isChange(arg));
    const targets = await resolveTargets(session, names, {
      ...flags,
      all: flags.all === true && names.length === 1 && !names[0]?.includes('/'),
      impliesAll: changes.size === 0,
    });
    const errors = new ErrorReporter(context);
    for (const target of targets) {
      await errors.attempt(async () => {
        const object = await fetchTarget(session, target);
        const changed = changes.size === 0 ? object : await changeOne(session, target, object, field, changes, flags);
        if (flags.list === true) {
          list(context, target, changed, field, targets.length > 1);
        }
      });
    }
  });
}

function list(context: Context, target: Target, object: ApiObject, field: Field, printsName: boolean): void {
  if (printsName) {
    context.terminal.out(`Listing ${field} for ${target.resource.kind}.${target.resource.group}/${target.name}:`);
  }
  const indent = printsName ? ' ' : '';
  for (const [key, value] of sortedEntries(object.metadata?.[field])) {
    context.terminal.out(`${indent}${key}=${value}`);
  }
}

async function changeOne(
  session: Session,
  { resource, namespace, name }: Target,
  object: ApiObject,
  field: Field,
  changes: Changes,
  flags: LabelFlags,
): Promise<ApiObject> {
  const current = object.metadata?.[field] ?? {};
  const conflict = [...changes].find(
    ([key, value]) => value !== null && ownValue(current, key) !== undefined && ownValue(current, key) !== value,
  );
  if (conflict !== undefined && flags.overwrite !== true) {
    const [key] = conflict;
    const conflictText = `'${key}' already has a value (${ownValue(current, key)})`;
    throw new CommandError(
      field === 'labels'
        ? `${conflictText}, and --overwrite is false`
        : `--overwrite is false but found the following declared annotation(s): ${conflictText}`,
    );
  }
  for (const [key, value] of changes) {
    if (field === 'labels' && value === null && ownValue(current, key) === undefined) {
      session.terminal.out(`label "${key}" not found.`);
    }
  }
  const effective = [...changes].filter(([key, value]) =>
    value === null ? ownValue(current, key) !== undefined : ownValue(current, key) !== value,
  );
  const { resourceVersion } = flags;
  const body = recorded(
    { metadata: { [field]: Object.fromEntries(effective), ...withoutUndefined({ resourceVersion }) } },
    flags,
  );
  const options = writeOptions(flags, namespace, field === 'labels' ? 'wherry-label' : 'wherry-annotate');
  let changed = object;
  if (effective.length > 0) {
    changed =
      flags.dryRun === 'client' || session.isLocal
        ? patchLocally(object, { type: 'merge', body })
        : await session.client.patch(resource, name, body, { ...options, type: 'merge' });
  }
  if (flags.list !== true) {
    await report(session, flags, resource, changed, doneText(field, effective));
  }
  return changed;
}

function doneText(field: Field, effective: readonly (readonly [string, string | null])[]): string {
  if (field === 'annotations') {
    return 'annotated';
  }
  if (effective.length === 0) {
    return 'not labeled';
  }
  const removed = effective.filter(([, value]) => value === null).length;
  if (removed === 0) {
    return 'labeled';
  }
  return removed === effective.length ? 'unlabeled' : 'modified';
}

function parseChanges(args: readonly string[]): Changes {
  const changes = new Map<string, string | null>();
  for (const arg of args) {
    const equals = arg.indexOf('=');
    const key = equals === -1 ? arg.slice(0, -1) : arg.slice(0, equals);
    const value = equals === -1 ? null : arg.slice(equals + 1);
    if (changes.has(key) && (changes.get(key) === null) !== (value === null)) {
      throw new CommandError(`can not both modify and remove label(s) in the same command`);
    }
    changes.set(key, value);
  }
  return changes;
}
