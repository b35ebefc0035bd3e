import {
  type ApiObject,
  badRequest,
  conflict,
  type DeleteOptions,
  type FieldError,
  facts,
  invalid,
  invalidValue,
  notSupported,
  type Status,
} from '@wherry/api';
import { nextInt64, ownValue, rfc3339 } from '@wherry/formats';
import type { Entry } from '../../cache/entry.ts';
import { BODY_BYTES_MAX, bodyType, parseBody } from '../../codecs/body.ts';
import { success, valueResponse } from '../../codecs/respond.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { isTrue } from '../../request/request-info.ts';
import { prepared, ruledObject } from '../../resources/custom-conversion.ts';
import { decodeValue } from '../../resources/decode.ts';
import type { Change, Updated } from '../../resources/object-store.ts';
import type { StoredRequest } from '../context.ts';
import { parseNumber } from '../options.ts';
import { entryResponse } from '../responses/object-response.ts';
import { type Propagation, planDeletion } from './deletion-plan.ts';

const deleteOptionsKind = { group: '', version: 'v1', kind: 'DeleteOptions' };

/** A DELETE's options, from its body and its query. */
export interface Deletion {
  readonly gracePeriodSeconds: number | bigint | undefined;
  readonly propagation: Propagation | undefined;
  readonly uid: string | undefined;
  readonly resourceVersion: string | undefined;
  readonly dryRun: boolean;
  /** What admission is told. Absent for evictions, which have been admitted as such, and for what the server cleans up. */
  readonly asked?: { readonly from: StoredRequest; readonly options: DeleteOptions };
}

/** Whose DELETE answers with the object, as upstream; the others answer a Status. */
const answersObject: Readonly<Record<string, ReadonlySet<string>>> = {
  '': new Set([
    'pods',
    'podtemplates',
    'persistentvolumes',
    'persistentvolumeclaims',
    'resourcequotas',
    'serviceaccounts',
    'services',
  ]),
  'storage.k8s.io': new Set([
    'csidrivers',
    'csinodes',
    'storageclasses',
    'volumeattachments',
    'volumeattributesclasses',
  ]),
  'resource.k8s.io': new Set([
    'deviceclasses',
    'devicetaintrules',
    'resourceclaims',
    'resourceclaimtemplates',
    'resourceslices',
  ]),
};

const orphaned =
  'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning';

export async function remove(from: StoredRequest): Promise<ApiResponse> {
  const { stored, info } = from;
  const deletion = await readDeletion(from);
  warnOfOrphans(from, deletion);
  const result = await removeObject(from, stored.namespaced ? info.namespace : '', info.name, deletion);
  const response = await answerTo(from, result);
  if (result.kind !== 'removed' || result.revision === undefined || response.kind !== 'bytes') return response;
  return { ...response, written: { name: info.name, revision: result.revision } };
}

async function answerTo(from: StoredRequest, result: Updated): Promise<ApiResponse> {
  const { stored } = from;
  if (result.kind === 'removed' && stored.strategy.gracefulDeletion !== undefined && from.how.form === 'object') {
    const last = lastMoment(result.entry.object(), rfc3339(from.registry.clock.now()));
    return valueResponse(200, last, from.how);
  }
  if (result.kind !== 'removed' || ownValue(answersObject, stored.group)?.has(stored.resource) === true) {
    return entryResponse(from, 200, result.entry);
  }
  return valueResponse(200, removedStatus(from, result.entry), { ...from.how, form: 'object' });
}

export function warnOfOrphans({ stored, warnings }: StoredRequest, { propagation }: Deletion): void {
  if (stored.group === 'batch' && stored.resource === 'jobs' && propagation === undefined) warnings.push(orphaned);
}

/** What may take its time to end is shown as it ended, even if it took none. */
function lastMoment(object: ApiObject, now: string): ApiObject {
  const { deletionTimestamp, generation = 0 } = object.metadata ?? {};
  const begins =
    deletionTimestamp === undefined && generation > 0 ? { generation: nextInt64(generation) as number } : {};
  return {
    ...object,
    metadata: { ...object.metadata, ...begins, deletionTimestamp: now, deletionGracePeriodSeconds: 0 },
  };
}

function removedStatus(from: StoredRequest, entry: Entry): Status {
  const { group, resource } = from.stored;
  const uid = entry.object().metadata?.uid;
  return success({
    name: entry.name,
    ...(group === '' ? {} : { group }),
    kind: resource,
    ...(uid === undefined ? {} : { uid }),
  });
}

/** Marks or removes one object. @throws StatusError NotFound, Conflict, Forbidden */
export async function removeObject(
  from: Pick<StoredRequest, 'registry' | 'stored'>,
  namespace: string,
  name: string,
  deletion: Deletion,
): Promise<Updated> {
  const { registry, stored } = from;
  const result = await registry.store.update(
    stored,
    namespace,
    name,
    { dryRun: deletion.dryRun },
    async (current): Promise<Change> => {
      checkPreconditions(from, current, deletion);
      if (deletion.asked !== undefined) {
        await admitDeletion(deletion.asked, current, deletion.dryRun);
      }
      const plan = planDeletion(current.object(), stored.strategy, deletion, registry.clock.now(), rfc3339);
      return plan.kind === 'mark' ? { kind: 'write', object: plan.object } : plan;
    },
  );
  if (result.kind === 'removed' && !deletion.dryRun) {
    await registry.allocation.release(stored, result.entry.object());
  }
  return result;
}

async function admitDeletion(
  { from, options }: NonNullable<Deletion['asked']>,
  current: Entry,
  dryRun: boolean,
): Promise<void> {
  const { registry, stored, kind, user, warnings } = from;
  await prepared(kind, [current]);
  await registry.admission.validateDeletion({
    operation: 'DELETE',
    stored,
    subresource: '',
    namespace: current.namespace,
    name: current.name,
    object: undefined,
    old: ruledObject(kind, current),
    user,
    dryRun,
    warnings,
    from,
    deleteOptions: options,
  });
}

function checkPreconditions({ stored }: Pick<StoredRequest, 'stored'>, current: Entry, deletion: Deletion): void {
  const check = (what: string, wanted: string | undefined, found: string, why: string): void => {
    if (wanted === undefined || wanted === found) return;
    if (stored.group === '' && stored.resource === 'namespaces') {
      const detail = `Precondition failed: ${what} in precondition: ${wanted}, ${what} in object meta: ${found}`;
      throw conflict(stored, current.name, detail);
    }
    const text = `the ${what} in the precondition (${wanted}) does not match the ${what} in record (${found})`;
    // Upstream names the kind where it names the resource elsewhere.
    throw conflict(
      { group: stored.group, resource: stored.kind },
      current.name,
      `${text}. The object might have been ${why}`,
    );
  };
  check('UID', deletion.uid, current.object().metadata?.uid ?? '', 'deleted and then recreated');
  check('ResourceVersion', deletion.resourceVersion, String(current.revision), 'modified');
}

/** @throws StatusError BadRequest, Invalid */
export async function readDeletion(from: StoredRequest): Promise<Deletion> {
  const { query, request } = from;
  const bytes = await request.readBody(BODY_BYTES_MAX);
  let options: DeleteOptions;
  if (bytes.length > 0) {
    const { value } = parseBody(bytes, bodyType(request.header('content-type')), deleteOptionsKind);
    options = decodeDeleteOptions(value);
  } else {
    options = fromQuery(query);
  }
  const errors = optionErrors(options);
  if (errors.length > 0) {
    throw invalid({ group: 'meta.k8s.io', kind: 'DeleteOptions' }, '', errors);
  }
  return {
    gracePeriodSeconds: options.gracePeriodSeconds,
    propagation: propagationOf(options),
    uid: options.preconditions?.uid,
    resourceVersion: options.preconditions?.resourceVersion,
    dryRun: (options.dryRun ?? []).length > 0 || query.get('dryRun') === 'All',
    asked: { from, options },
  };
}

function decodeDeleteOptions(value: Parameters<typeof decodeValue>[0]): DeleteOptions {
  const node = facts.ofKind('', 'v1', 'DeleteOptions');
  if (node === undefined) {
    throw new Error('No facts about DeleteOptions');
  }
  // Any group's version will do: the kind is the same in all of them.
  const plain =
    typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value, apiVersion: 'v1' } : value;
  return decodeValue(plain, { ...deleteOptionsKind, node }, 'Ignore', badRequest).object as DeleteOptions;
}

function fromQuery(query: URLSearchParams): DeleteOptions {
  const gracePeriodSeconds = parseNumber(query, 'gracePeriodSeconds');
  const propagationPolicy = query.get('propagationPolicy');
  const orphan = query.get('orphanDependents');
  const dryRun = query.getAll('dryRun').filter((value) => value !== '');
  return {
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
    errors.push(
      invalidValue(
        'propagationPolicy',
        propagationPolicy,
        'orphanDependents and deletionPropagation cannot be both set',
      ),
    );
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
  return orphanDependents === undefined ? undefined : orphanDependents ? 'Orphan' : 'Background';
}

function isPropagation(text: string): text is Propagation {
  return text === 'Orphan' || text === 'Background' || text === 'Foreground';
}
