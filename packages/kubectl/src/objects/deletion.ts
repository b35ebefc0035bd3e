// Upstream: k8s.io/kubectl/pkg/cmd/delete/delete.go.
import { type ApiObject, isForbidden } from '@wherry/api';
import type { DeleteOptions, PropagationPolicy } from '@wherry/client';
import { unlessNotFound } from '@wherry/client';
import { ownValue } from '@wherry/formats';
import { booleanOf } from '../command-line/booleans.ts';
import type { DeletionFlags } from '../command-line/flags.ts';
import { parseInteger } from '../command-line/integers.ts';
import { CommandError } from '../errors/command-error.ts';
import type { Session } from '../session/session.ts';
import { watchUntil } from '../session/watch-until.ts';
import { scopeOf } from './manifest-mapping.ts';
import type { Target } from './targets.ts';
import { conditionOn, fetchTarget } from './targets.ts';

const PROPAGATION: Readonly<Record<string, PropagationPolicy>> = {
  background: 'Background',
  foreground: 'Foreground',
  orphan: 'Orphan',
  true: 'Background',
  false: 'Orphan',
};

export function deleteOptions(flags: DeletionFlags & { readonly now?: boolean }): DeleteOptions {
  const propagationPolicy = ownValue(PROPAGATION, String(booleanOf(flags.cascade) ?? flags.cascade));
  if (propagationPolicy === undefined) {
    throw new CommandError(`invalid cascade value (${flags.cascade}). Must be "background", "foreground", or "orphan"`);
  }
  const gracePeriod = parseInteger('--grace-period', flags.gracePeriod);
  if (flags.now === true && gracePeriod >= 0) {
    throw new CommandError('--now and --grace-period cannot be specified together');
  }
  const seconds = flags.now === true ? 1 : gracePeriod;
  // Zero requires --force. Without it, send 1, so that the kubelet still confirms the termination.
  const sent = seconds === 0 && flags.force !== true ? 1 : seconds;
  return { propagationPolicy, ...(sent < 0 ? {} : { gracePeriodSeconds: sent }) };
}

/** @returns the target with the uid that it had, for `waitUntilGone` */
export async function deleteTarget(
  session: Session,
  target: Target,
  options: DeleteOptions,
): Promise<Target & { readonly uid: string | undefined }> {
  const response = await session.client.delete(target.resource, target.name, {
    ...scopeOf(target.namespace),
    ...options,
  });
  return { ...target, uid: 'details' in response ? response.details?.uid : (response as ApiObject).metadata?.uid };
}

/**
 * Waits until an object is deleted, or replaced by another with the same name.
 * @param untilMs the deadline on the monotonic clock; infinity waits forever
 */
export async function waitUntilGone(
  session: Session,
  target: Target & { readonly uid: string | undefined },
  untilMs: number,
): Promise<void> {
  const isGone = (object: ApiObject | undefined): boolean =>
    object === undefined || (target.uid !== undefined && object.metadata?.uid !== target.uid);
  try {
    if (isGone(await unlessNotFound(fetchTarget(session, target)))) {
      return;
    }
  } catch (error) {
    // A user who may delete an object, but not read it, cannot wait.
    if (isForbidden(error)) {
      return;
    }
    throw error;
  }
  await watchUntil(session, target, { untilMs, awaited: conditionOn(target) }, isGone);
}
