// The options of a DELETE, from its body or its query.
// Upstream: k8s.io/apimachinery/pkg/apis/meta/v1/validation, ValidateDeleteOptions.

import { badRequest, type DeleteOptions, type FieldError, invalid, invalidValue, notSupported } from '@wherry/api';
import { isObject, type Json, withoutUndefined } from '@wherry/formats';
import { BODY_BYTES_MAX, bodyType, parseBody } from '../../codecs/body.ts';
import { isTrue } from '../../request/request-info.ts';
import { builtInKind, decodeValue } from '../../resources/decode.ts';
import type { StoredContext } from '../context.ts';
import { parseInt64 } from '../options.ts';
import type { DeletionRequest, Propagation } from './deletion-plan.ts';

const deleteOptionsKind = { group: '', version: 'v1', kind: 'DeleteOptions' };

/** A DELETE's options, from its body and its query. */
export interface Deletion extends DeletionRequest {
  readonly uid?: string | undefined;
  readonly resourceVersion?: string | undefined;
  readonly dryRun: boolean;
  /** Input for admission. Absent for evictions, which were admitted as such, and for the server's own deletions. */
  readonly admissionInput?: { readonly context: StoredContext; readonly options: DeleteOptions };
}

/** @throws StatusError BadRequest, Invalid */
export async function readDeletion(context: StoredContext): Promise<Deletion> {
  const { query, request } = context;
  const bytes = await request.readBody(BODY_BYTES_MAX);
  const options =
    bytes.length === 0
      ? fromQuery(query)
      : decodeDeleteOptions(parseBody(bytes, bodyType(request.header('content-type')), deleteOptionsKind).value);
  const deletion = deletionOf(options, query.get('dryRun') === 'All');
  return { ...deletion, admissionInput: { context, options } };
}

/**
 * @param isDryRun the query asks for a dry run
 * @throws StatusError Invalid
 */
export function deletionOf(options: DeleteOptions, isDryRun: boolean): Deletion {
  const errors = optionErrors(options);
  if (errors.length > 0) {
    throw invalid({ group: 'meta.k8s.io', kind: 'DeleteOptions' }, '', errors);
  }
  return {
    gracePeriodSeconds: options.gracePeriodSeconds,
    propagation: propagationOf(options),
    uid: options.preconditions?.uid,
    resourceVersion: options.preconditions?.resourceVersion,
    dryRun: (options.dryRun ?? []).length > 0 || isDryRun,
  };
}

function decodeDeleteOptions(value: Json): DeleteOptions {
  // DeleteOptions is the same in every group, so any apiVersion is accepted.
  const plain = isObject(value) ? { ...value, apiVersion: 'v1' } : value;
  const expected = builtInKind('', 'v1', 'DeleteOptions');
  const { object } = decodeValue(plain, expected, 'Ignore', (reason) => badRequest(reason));
  return object as DeleteOptions;
}

function fromQuery(query: URLSearchParams): DeleteOptions {
  const gracePeriodSeconds = parseInt64(query, 'gracePeriodSeconds');
  const propagationPolicy = query.get('propagationPolicy');
  const orphan = query.get('orphanDependents');
  const dryRun = query.getAll('dryRun').filter((value) => value !== '');
  const uid = query.get('uid') || undefined;
  const resourceVersion = query.get('resourceVersion') || undefined;
  const hasPreconditions = uid !== undefined || resourceVersion !== undefined;
  return {
    ...(hasPreconditions ? { preconditions: withoutUndefined({ uid, resourceVersion }) } : {}),
    ...(gracePeriodSeconds === undefined ? {} : { gracePeriodSeconds }),
    ...(propagationPolicy === null ? {} : { propagationPolicy }),
    ...(orphan === null ? {} : { orphanDependents: isTrue(orphan) }),
    ...(dryRun.length === 0 ? {} : { dryRun }),
  };
}

function optionErrors(options: DeleteOptions): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { propagationPolicy, orphanDependents, dryRun = [] } = options;
  if (propagationPolicy !== undefined && orphanDependents !== undefined) {
    const detail = 'orphanDependents and deletionPropagation cannot be both set';
    errors.push(invalidValue('propagationPolicy', propagationPolicy, detail));
  }
  if (propagationPolicy !== undefined && !isPropagation(propagationPolicy)) {
    errors.push(notSupported('propagationPolicy', propagationPolicy, ['Foreground', 'Background', 'Orphan', 'nil']));
  }
  if (dryRun.some((value) => value !== 'All')) {
    errors.push(notSupported('dryRun', dryRun, ['All']));
  }
  return errors;
}

function propagationOf({ propagationPolicy, orphanDependents }: DeleteOptions): Propagation | undefined {
  if (propagationPolicy !== undefined && isPropagation(propagationPolicy)) {
    return propagationPolicy;
  }
  if (orphanDependents === undefined) {
    return undefined;
  }
  return orphanDependents ? 'Orphan' : 'Background';
}

function isPropagation(text: string): text is Propagation {
  return text === 'Orphan' || text === 'Background' || text === 'Foreground';
}
