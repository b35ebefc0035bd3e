import type { ApiObject } from '@wherry/api';
import type { ApiRequest, WriteOptions } from '@wherry/client';
import { withoutUndefined } from '@wherry/formats';
import type { FileFlags, WriteFlags } from '../command-line/flags.ts';
import { parseFieldValidation } from '../command-line/validation.ts';
import { CommandError } from '../errors/command-error.ts';
import type { DiscoveredResource } from '../session/discovery.ts';
import type { Session } from '../session/session.ts';
import { withLastApplied } from './last-applied.ts';
import type { Patch } from './patches.ts';
import { patchLocally, typed } from './patches.ts';
import { report } from './report.ts';
import type { Target } from './targets.ts';

export const CHANGE_CAUSE = 'kubernetes.io/change-cause';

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

/** With --record, adds the annotation that `rollout history` shows. */
export function recorded<T extends ApiObject>(object: T, { changeCause }: Pick<WriteFlags, 'changeCause'>): T {
  if (changeCause === undefined) {
    return object;
  }
  const annotations = { ...object.metadata?.annotations, [CHANGE_CAUSE]: changeCause };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

interface Change {
  /** The current object. */
  readonly object: ApiObject;
  /** The patch is undefined if nothing changes. */
  readonly patch: Patch | undefined;
  readonly manager?: string;
  /** The operation to report, such as `restarted`. */
  readonly done: string;
}

/** Sends the patch, or applies it to `object` for --dry-run=client and --local. */
export async function patchAndReport(
  session: Session,
  { resource, namespace, name }: Target,
  flags: WriteFlags,
  { object, patch, manager, done }: Change,
): Promise<void> {
  let patched = object;
  if (patch !== undefined) {
    const options = { ...writeOptions(flags, namespace, manager), type: patch.type };
    patched =
      flags.dryRun === 'client' || session.isLocal
        ? patchLocally(object, patch)
        : await session.client.patch(resource, name, patch.body, options);
  }
  await report(session, flags, resource, patched, done);
}

/** Creates an object that a command has generated, in the session's namespace unless it names one. */
export async function createGenerated(
  session: Session,
  flags: WriteFlags,
  generated: ApiObject,
  manager: string,
): Promise<{ readonly resource: DiscoveredResource; readonly object: ApiObject }> {
  const resource = await session.discovery.ofObject(generated);
  // `typed` makes an empty list of a null, which the API server would count as a field of ours.
  const nulls = Object.entries(generated).filter(([, value]) => value === null);
  const plain = { ...typed(recorded(generated, flags)), ...Object.fromEntries(nulls) };
  const object = flags.saveConfig === true ? withLastApplied(plain) : plain;
  if (flags.dryRun === 'client') {
    return { resource, object };
  }
  const namespace = resource.namespaced ? (object.metadata?.namespace ?? session.namespace) : undefined;
  return { resource, object: await session.client.create(resource, object, writeOptions(flags, namespace, manager)) };
}

/** Sends a request to a path of the user's, and prints the response. */
export async function sendRaw(
  session: Session,
  method: ApiRequest['method'],
  path: string,
  { filename }: FileFlags,
): Promise<void> {
  const [file, ...more] = filename ?? [];
  if (!path.startsWith('/')) {
    throw new CommandError('--raw must be a valid URL path');
  }
  if (typeof file === 'object' || more.length > 0) {
    throw new CommandError('--raw can only use a single local file or stdin');
  }
  let request: ApiRequest = { method, path, failsWhenBroken: true, signal: session.signal };
  if (file !== undefined) {
    const body = file === '-' ? await session.machine.readStdin() : session.machine.readFile(file);
    request = { ...request, body, headers: { 'content-type': 'application/json' } };
  }
  const response = await session.client.raw(request);
  for await (const chunk of response.body) {
    await session.terminal.write(chunk);
  }
}
