// Upstream: k8s.io/kubectl/pkg/cmd/util/editor/editoptions.go.
import type { ApiObject } from '@wherry/api';
import { readYaml, withoutManagedFields, yamlProblem } from '@wherry/client';
import { goJson, jsonEqual, withoutUndefined } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { parseFieldValidation } from '../../command-line/validation.ts';
import { CommandError } from '../../errors/command-error.ts';
import { errorText, isServerError } from '../../errors/error-text.ts';
import { withLastApplied } from '../../objects/last-applied.ts';
import { patchBetween } from '../../objects/patches.ts';
import { resolveTargets, type Target } from '../../objects/targets.ts';
import { recorded } from '../../objects/write.ts';
import { displayName, toYaml } from '../../printers/printer.ts';
import { type Session, withSession } from '../../session/session.ts';
import type { EditFlags } from './command.ts';

const HEADER = `# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
`;

export function edit(context: Context, args: readonly string[], flags: EditFlags): Promise<void> {
  if (flags.output !== 'yaml' && flags.output !== 'json') {
    throw new CommandError(`The flag 'output' must be one of yaml|json`);
  }
  return withSession(context, flags, async (session) => {
    for (const target of await resolveTargets(session, args, { ...flags, impliesAll: true })) {
      await editOne(session, target, flags);
    }
  });
}

/** Reopens the editor until the result is accepted, unchanged or empty. */
async function editOne(session: Session, target: Target, flags: EditFlags): Promise<void> {
  const original = withoutManagedFields(
    await session.client.get(
      target.resource,
      target.name,
      withoutUndefined({ namespace: target.namespace, subresource: flags.subresource }),
    ),
  );
  if (session.machine.openEditedFile === undefined) {
    throw new CommandError('there is no editor here');
  }
  const file = await session.machine.openEditedFile(session, `${target.name}.${flags.output}`);
  const firstText = flags.output === 'json' ? `${goJson(original, 4)}\n` : toYaml(original);
  let text = firstText;
  let reason = '';
  let keepsFile = false;
  try {
    for (;;) {
      const shownText = flags.output === 'json' && reason === '' ? text : HEADER + reason + text;
      const edited = withoutComments(await file.edit(shownText));
      const isUnchanged = edited.trim() === text.trim();
      if (isUnchanged && reason === '') {
        return session.terminal.err('Edit cancelled, no changes made.');
      }
      if (edited.trim() === '') {
        return session.terminal.err('Edit cancelled, saved file was empty.');
      }
      // The invalid file was saved again unchanged, which cancels the edit.
      if (isUnchanged) {
        throw new CommandError('Edit cancelled, no valid changes were saved.');
      }
      text = edited;
      try {
        const changed = await save(session, target, original, parse(edited), flags);
        const shown = flags.subresource === 'scale' ? await session.discovery.scale() : target.resource;
        const name = displayName(shown, target.name);
        return changed
          ? session.terminal.out(`${name} edited`)
          : session.terminal.err('Edit cancelled, no changes made.');
      } catch (error) {
        if (!isServerError(error) && !(error instanceof CommandError)) {
          throw error;
        }
        reason = `# ${errorText(error).replaceAll('\n', '\n# ')}\n#\n`;
        session.terminal.err(errorText(error));
      }
    }
  } catch (error) {
    keepsFile = text !== firstText;
    if (keepsFile) {
      session.terminal.err(`A copy of your changes has been stored to "${file.keep()}"`);
    }
    throw error;
  } finally {
    if (!keepsFile) {
      file.remove();
    }
  }
}

function withoutComments(text: string): string {
  return text
    .split('\n')
    .filter((line) => !line.startsWith('#'))
    .join('\n');
}

function parse(text: string): ApiObject {
  try {
    return readYaml(text).value as ApiObject;
  } catch (cause) {
    throw new CommandError(`The edited file is not valid: ${yamlProblem(cause)}`, { cause });
  }
}

/**
 * Patches the object.
 * @returns false if nothing changed
 */
async function save(
  session: Session,
  { resource, namespace, name }: Target,
  original: ApiObject,
  edited: ApiObject,
  flags: EditFlags,
): Promise<boolean> {
  if (edited?.metadata?.name !== name || edited.kind !== original.kind || edited.apiVersion !== original.apiVersion) {
    throw new CommandError('At least one of apiVersion, kind and name was changed');
  }
  // The patch of equal objects is not empty if a field has the strategy replace.
  if (jsonEqual(original, edited) || patchBetween(original, edited) === undefined) {
    return false;
  }
  const patch = patchBetween(original, recorded(flags.saveConfig === true ? withLastApplied(edited) : edited, flags));
  if (patch === undefined) {
    return false;
  }
  await session.client.patch<ApiObject>(resource, name, patch.body, {
    ...withoutUndefined({ namespace, subresource: flags.subresource }),
    type: patch.type,
    fieldManager: flags.fieldManager,
    fieldValidation: parseFieldValidation(flags.validate),
  });
  return true;
}
