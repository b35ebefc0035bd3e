import {
  type ApiObject,
  badRequest,
  conflict,
  decodeObject,
  internalError,
  invalid,
  invalidValue,
  type Scale,
} from '@wherry/api';
import { type Json, rfc3339, withoutUndefined } from '@wherry/formats';
import { type Strategy, scaleStrategy } from '@wherry/kinds';
import type { SubresourceView } from '../../admission/chain.ts';
import type { Entry } from '../../cache/entry.ts';
import { valueResponse } from '../../codecs/respond.ts';
import type { Applied } from '../../managedfields/apply.ts';
import { writeFilter } from '../../managedfields/reset-fields.ts';
import { parentEntries, SCALE_API_VERSION, scaleEntries } from '../../managedfields/scale.ts';
import { shapeOfKind } from '../../managedfields/shape.ts';
import { trackUpdate, type Writer } from '../../managedfields/track-update.ts';
import type { TrackedKind } from '../../managedfields/tracked-kind.ts';
import type { Fields } from '../../managedfields/values.ts';
import type { ApiResponse, BytesResponse } from '../../request/exchange.ts';
import { awaitConversion, strategyObject } from '../../resources/custom-conversion.ts';
import { builtInKind, type ExpectedKind, readObject } from '../../resources/decode.ts';
import type { ServedKind, StoredKind } from '../../resources/served-kind.ts';
import { mutableObject, servedObject } from '../../resources/served-object.ts';
import type { StoredContext } from '../context.ts';
import { fieldManagerOf } from '../field-tracking.ts';
import { checkName, inNamespace } from '../name-checks.ts';
import { parseWriteOptions, type WriteOptions } from '../options.ts';
import { checkStoredUid } from '../preconditions.ts';
import { writtenBy } from '../responses/object-response.ts';
import { partialOf } from '../responses/partial-metadata.ts';
import { table } from '../responses/table.ts';
import { readConfig } from '../verbs/applied-config.ts';
import { applyOrConflict, decodedObject, isApply } from '../verbs/apply.ts';
import { patchedObject, readPatch } from '../verbs/patch.ts';
import { getEntry } from '../verbs/read.ts';
import { writeUpdate } from '../verbs/update.ts';
import { type ScaleView, scaleViewOf } from './scale-view.ts';

function expected(): ExpectedKind {
  return builtInKind('autoscaling', 'v1', 'Scale');
}

/** This value stands in the Scale of a custom object that has no replica count yet. A patch must replace it. */
const REPLICAS_UNSET = -(2 ** 31);

const resource = { group: 'autoscaling', resource: 'scale', subresource: 'scale', hasStatus: false };

/** Field tracking for the Scale itself; managedfields/scale.ts maps the result to the parent object. */
function tracked(): TrackedKind {
  const { node } = expected();
  const blank = { metadata: {}, ...decodeObject(node, {}, { fieldValidation: 'Ignore' }).object };
  return { apiVersion: SCALE_API_VERSION, shape: shapeOfKind(node), blank, inVersion: () => undefined };
}

/** get, update and patch of `<resource>/scale`. */
export async function scale(context: StoredContext): Promise<ApiResponse> {
  switch (context.info.verb) {
    case 'get':
      return respond(context, await getEntry(context));
    case 'update': {
      const options = parseWriteOptions(context.query, 'UpdateOptions');
      const body = await readObject(context.request, expected(), options.fieldValidation);
      const desired = checkName(context, body.object) as Scale;
      return write(context, options, () => ({ scale: desired }));
    }
    default:
      return isApply(context) ? applyScale(context) : patchScale(context);
  }
}

async function patchScale(context: StoredContext): Promise<ApiResponse> {
  const options = parseWriteOptions(context.query, 'PatchOptions');
  const parsed = await readPatch(context);
  return write(context, options, (current) => {
    const present = (): Json => scaleOf(context.kind, current) as unknown as Json;
    return { scale: patchedObject(present, parsed, expected(), options.fieldValidation).object as Scale };
  });
}

/** Server-side apply to the Scale. */
async function applyScale(context: StoredContext): Promise<ApiResponse> {
  const options = parseWriteOptions(context.query, 'apply');
  const kind = tracked();
  const config = await readConfig(context, expected(), kind, options);
  const scaleWriter = writer(context, options);
  return write(context, options, (current) => {
    const live = scaleOf(context.kind, current) as unknown as Fields;
    const managed = scaleEntries(current.object().metadata?.managedFields, scaleViewOf(context.kind).replicasPath);
    const applied = applyOrConflict({ kind, live, managed, config, writer: scaleWriter, force: options.force });
    return { scale: decodedObject(applied, expected()) as Scale, applied };
  });
}

function writer(context: StoredContext, { fieldManager }: WriteOptions): Writer {
  const { name: manager, subresource } = fieldManagerOf(context, fieldManager);
  return { manager, subresource, filter: writeFilter(resource), now: rfc3339(context.registry.clock.now()) };
}

interface DesiredScale {
  readonly scale: Scale;
  /** The Scale's managedFields, which an apply has already computed. */
  readonly applied?: Pick<Applied, 'managed'>;
}

async function write(
  context: StoredContext,
  options: WriteOptions,
  desired: (current: Entry) => DesiredScale,
): Promise<ApiResponse> {
  const { info, kind } = context;
  const scaleWriter = writer(context, options);
  const view = scaleViewOf(kind);
  // The parent object is updated, so its strategy and validation apply.
  const parentContext: StoredContext = { ...context, info: { ...info, subresource: '' }, view: admissionView(view) };
  const result = await writeUpdate(parentContext, options.dryRun, (current) => {
    const { scale: next, applied } = desired(current);
    check(context, current, next, options.dryRun);
    const replicas = next.spec?.replicas ?? 0;
    const live = current.object().metadata?.managedFields;
    let entries = applied?.managed;
    if (applied === undefined) {
      const before = scaleOf(kind, current) as Fields;
      entries = trackUpdate(
        tracked(),
        before,
        next as Fields,
        scaleEntries(live, view.replicasPath),
        undefined,
        scaleWriter,
      );
    }
    const isTracked = live !== undefined || applied !== undefined;
    const managed = {
      entries: isTracked ? parentEntries(live, entries, kind.apiVersion, view.replicasPath) : undefined,
    };
    return { object: view.withReplicas(mutableObject(servedObject(kind, current)), replicas), managed };
  });
  await awaitConversion(kind, [result.entry]);
  return { ...respond(context, result.entry), written: writtenBy(result.entry) };
}

/** Admission webhooks see, and may mutate, the Scale instead of the parent object. */
function admissionView(view: ScaleView): SubresourceView {
  return {
    subresource: 'scale',
    of: (object) => scaleOfObject(view, object),
    writeBack: (scale, object) => view.withReplicas(object, (scale as Scale).spec?.replicas ?? 0),
  };
}

/** @throws StatusError BadRequest, Conflict, Invalid */
function check({ info, storedKind, kind }: StoredContext, current: Entry, next: Scale, dryRun: boolean): void {
  const { name = info.name, resourceVersion = '', uid } = next.metadata ?? {};
  if (name !== info.name) {
    throw badRequest(`the name of the object (${name}) does not match the name on the URL (${info.name})`);
  }
  inNamespace(next, current.namespace);
  if (info.verb === 'update') {
    checkStoredUid(storedKind, current, uid, dryRun);
  }
  // For custom resources, the parent's validation checks the count.
  if (kind.custom === undefined) {
    checkBuiltIn(storedKind, current, next);
  } else if (next.spec?.replicas === REPLICAS_UNSET) {
    throw badRequest(`${replicasField(kind)} cannot be empty`);
  }
  if (resourceVersion !== '' && resourceVersion !== String(current.revision)) {
    throw conflict(storedKind, info.name);
  }
}

/** Upstream: ValidateScale and scaleUpdatedObjectInfo. */
function checkBuiltIn({ group, resource: parent }: StoredKind, current: Entry, next: Scale): void {
  const { name } = current;
  const replicas = next.spec?.replicas ?? 0;
  if (replicas < 0) {
    const error = invalidValue('spec.replicas', replicas, 'must be greater than or equal to 0');
    throw invalid({ group: 'autoscaling', kind: 'Scale' }, name, [error]);
  }
  const wanted = next.metadata?.uid;
  const found = current.object().metadata?.uid;
  if (wanted && wanted !== found) {
    const detail = `Precondition failed: UID in precondition: ${wanted}, UID in object meta: ${found}`;
    throw conflict({ group, resource: `${parent}/scale` }, name, detail);
  }
}

function respond(context: StoredContext, entry: Entry): BytesResponse {
  const { representation } = context;
  const object = scaleOf(context.kind, entry);
  if (object.spec?.replicas === REPLICAS_UNSET) {
    throw internalError(`${replicasField(context.kind)} does not exist`);
  }
  if (representation.form === 'object') {
    return valueResponse(200, object, representation);
  }
  if (representation.form === 'partial') {
    return valueResponse(200, partialOf(object, representation), representation);
  }
  const metadata = { resourceVersion: String(entry.revision) };
  return valueResponse(
    200,
    table(context, scaleStrategy as unknown as Strategy, [{ object }], metadata),
    representation,
  );
}

function replicasField({ custom }: ServedKind): string {
  return `the spec replicas field "${custom?.scale?.specReplicas.path}"`;
}

function scaleOf(kind: ServedKind, entry: Entry): Scale {
  return scaleOfObject(scaleViewOf(kind), strategyObject(kind, entry));
}

function scaleOfObject(view: ScaleView, object: ApiObject): Scale {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata ?? {};
  const { desired, actual, selector } = view.read(object);
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: withoutUndefined({ name, namespace, uid, resourceVersion, creationTimestamp }),
    spec: { replicas: desired ?? REPLICAS_UNSET },
    status: { replicas: actual, ...(selector === '' ? {} : { selector }) },
  };
}
