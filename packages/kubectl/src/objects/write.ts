import type { ApiObject } from '@wherry/api';
import type { PatchType, WriteOptions } from '@wherry/client';
import { withoutUndefined } from '@wherry/formats';
import type { WriteFlags } from '../command-line/flags.ts';
import { parseFieldValidation } from '../command-line/validation.ts';
import type { Session } from '../session/session.ts';
import { report } from './report.ts';
import type { Target } from './targets.ts';

/** @param defaultManager without it or --field-manager, the server names the manager after the user agent */
export function writeOptions(
  flags: WriteFlags & { readonly validate?: string },
  namespace: string | undefined,
  defaultManager?: string,
): WriteOptions {
  return withoutUndefined({
    namespace,
    dryRun: flags.dryRun === 'server',
    fieldManager: flags.fieldManager ?? defaultManager,
    fieldValidation: flags.validate === undefined ? undefined : parseFieldValidation(flags.validate),
  });
}

interface Change {
  /** The current object, which a client dry run prints. */
  readonly object: ApiObject;
  readonly patch: unknown;
  /** @default 'strategic' */
  readonly type?: PatchType;
  /** The operation to report, such as `restarted`. */
  readonly done: string;
}

export async function patchAndReport(
  session: Session,
  { resource, namespace, name }: Target,
  flags: WriteFlags,
  { object, patch, type = 'strategic', done }: Change,
): Promise<void> {
  const options = { ...writeOptions(flags, namespace), type };
  const patched = flags.dryRun === 'client' ? object : await session.client.patch(resource, name, patch, options);
  await report(session, flags, resource, patched, done);
}
