import {
  type ApiObject,
  badRequest,
  conflict,
  decodeObject,
  facts,
  invalid,
  invalidValue,
  type Scale,
} from '@wherry/api';
import type { Json } from '@wherry/formats';
import { rfc3339 } from '@wherry/formats';
import type { Strategy } from '@wherry/kinds';
import { scaleStrategy } from '@wherry/kinds';
import type { Excerpt } from '../../admission/chain.ts';
import type { Entry } from '../../cache/entry.ts';
import { valueResponse } from '../../codecs/respond.ts';
import { writeFilter } from '../../managedfields/reset-fields.ts';
import { parentEntries, scaleApiVersion, scaleEntries } from '../../managedfields/scale.ts';
import { shapeOfKind } from '../../managedfields/shape.ts';
import { type Entries, trackUpdate, type Writer } from '../../managedfields/track-update.ts';
import type { TrackedKind } from '../../managedfields/tracked-kind.ts';
import type { Bag } from '../../managedfields/values.ts';
import type { ApiResponse, BytesResponse } from '../../request/exchange.ts';
import { prepared, ruledObject } from '../../resources/custom-conversion.ts';
import { type Expected, readObject } from '../../resources/decode.ts';
import type { ServedKind } from '../../resources/served-kind.ts';
import { presentObject } from '../../resources/served-object.ts';
import type { StoredRequest } from '../context.ts';
import { fieldManagerOf } from '../field-tracking.ts';
import { checkIdentity } from '../name-checks.ts';
import { parseWriteOptions, type WriteOptions } from '../options.ts';
import { includeObject, writtenBy } from '../responses/object-response.ts';
import { metaApiVersion, partialOf } from '../responses/partial-metadata.ts';
import { columnsOf, tableRow } from '../responses/table.ts';
import { readConfig } from '../verbs/applied-config.ts';
import { applied409, decodedObject, isApply } from '../verbs/apply.ts';
import { patchedObject, readPatch } from '../verbs/patch.ts';
import { getEntry } from '../verbs/read.ts';
import { writeUpdate } from '../verbs/update.ts';
import { type ScaleView, scaleViewOf } from './scale-view.ts';

function expected(): Expected {
  const node = facts.ofKind('autoscaling', 'v1', 'Scale');
  if (node === undefined) {
    throw new Error('No facts about Scale');
  }
  return { group: 'autoscaling', version: 'v1', kind: 'Scale', node };
}

const resource = { group: 'autoscaling', resource: 'scale', subresource: 'scale', hasStatus: false };

/** A Scale as its writers own it; they and those of the object are told apart by `scale` alone. */
function tracked(): TrackedKind {
  const { node } = expected();
  const blank = { metadata: {}, ...decodeObject(node, {}, { fieldValidation: 'Ignore' }).object };
  return { apiVersion: scaleApiVersion, shape: shapeOfKind(node), blank, inVersion: () => undefined };
}

/** get, update and patch of `<resource>/scale`. */
export async function scale(from: StoredRequest): Promise<ApiResponse> {
  switch (from.info.verb) {
    case 'get':
      return respond(from, await getEntry(from));
    case 'update': {
      const options = parseWriteOptions(from.query, 'UpdateOptions');
      const body = await readObject(from.request, expected(), options.fieldValidation);
      const wanted = checkIdentity(from, body.object) as Scale;
      return write(from, options, () => wanted);
    }
    default:
      return isApply(from) ? applyScale(from) : patchScale(from);
  }
}

async function patchScale(from: StoredRequest): Promise<ApiResponse> {
  const options = parseWriteOptions(from.query, 'PatchOptions');
  const parsed = await readPatch(from);
  return write(from, options, (current) => {
    const present = (): Json => scaleOf(from.kind, current) as unknown as Json;
    return patchedObject(present, parsed, expected(), options.fieldValidation).object as Scale;
  });
}

/** A configuration states how many replicas there shall be. */
async function applyScale(from: StoredRequest): Promise<ApiResponse> {
  const options = parseWriteOptions(from.query, 'apply');
  const kind = tracked();
  const config = await readConfig(from, expected(), kind, options);
  const by = writer(from, options);
  return write(from, options, (current) => {
    const live = scaleOf(from.kind, current) as unknown as Bag;
    const managed = scaleEntries(current.object().metadata?.managedFields, scaleViewOf(from.kind).replicasPath);
    const applied = applied409({ kind, live, managed, config, writer: by, force: options.force });
    return { scale: decodedObject(applied, expected()) as Scale, entries: applied.managed };
  });
}

function writer(from: StoredRequest, { fieldManager }: WriteOptions): Writer {
  const { name: manager, subresource } = fieldManagerOf(from, fieldManager);
  return { manager, subresource, filter: writeFilter(resource), now: rfc3339(from.registry.clock.now()) };
}

/** A Scale, and who owns what of it if that is known. */
type WantedScale = Scale | { readonly scale: Scale; readonly entries: Entries };

async function write(
  from: StoredRequest,
  options: WriteOptions,
  wanted: (current: Entry) => WantedScale,
): Promise<ApiResponse> {
  const { info, kind } = from;
  const by = writer(from, options);
  const view = scaleViewOf(kind);
  // The object itself is written, so its own rules for updates apply.
  const asObject: StoredRequest = { ...from, info: { ...info, subresource: '' }, excerpt: excerptOf(view) };
  const result = await writeUpdate(asObject, options.dryRun, (current) => {
    const found = wanted(current);
    const next = 'scale' in found ? found.scale : found;
    check(from, current, next);
    const replicas = next.spec?.replicas ?? 0;
    const live = current.object().metadata?.managedFields;
    const entries =
      'scale' in found
        ? found.entries
        : trackUpdate(
            tracked(),
            bagOf(scaleOf(from.kind, current)),
            bagOf(next),
            scaleEntries(live, view.replicasPath),
            undefined,
            by,
          );
    const object = presentObject(kind, current);
    const managed = {
      entries:
        live === undefined && !('scale' in found)
          ? undefined
          : parentEntries(live, entries, kind.apiVersion, view.replicasPath),
    };
    return { object: view.withReplicas(object, replicas), managed };
  });
  await prepared(kind, [result.entry]);
  return { ...respond(from, result.entry), written: writtenBy(result.entry) };
}

/** What webhooks see, and may change. */
function excerptOf(view: ScaleView): Excerpt {
  return {
    subresource: 'scale',
    of: (object) => scaleOfObject(view, object),
    putBack: (scale, object) => view.withReplicas(object, (scale as Scale).spec?.replicas ?? 0),
  };
}

function bagOf(scale: Scale): Bag {
  return scale as unknown as Bag;
}

/** @throws StatusError BadRequest, Conflict, Invalid */
function check({ info, stored, kind }: StoredRequest, current: Entry, next: Scale): void {
  if ((next.metadata?.name ?? info.name) !== info.name) {
    throw badRequest(
      `the name of the object (${next.metadata?.name ?? ''}) does not match the name on the URL (${info.name})`,
    );
  }
  const revision = next.metadata?.resourceVersion ?? '';
  if (revision !== '' && revision !== String(current.revision)) {
    throw conflict(stored, info.name);
  }
  const replicas = next.spec?.replicas ?? 0;
  // Custom kinds have a rule of their own.
  if (replicas < 0 && kind.custom === undefined) {
    throw invalid({ group: 'autoscaling', kind: 'Scale' }, info.name, [
      invalidValue('spec.replicas', replicas, 'must be greater than or equal to 0'),
    ]);
  }
}

function respond(from: StoredRequest, entry: Entry): BytesResponse {
  const { how, query, registry } = from;
  const object = scaleOf(from.kind, entry);
  if (how.form === 'object') {
    return valueResponse(200, object, how);
  }
  if (how.form === 'partial') {
    return valueResponse(200, partialOf(object, how), how);
  }
  const strategy = scaleStrategy as unknown as Strategy;
  const row = tableRow(strategy, object, object, includeObject(query), registry.clock.now(), how);
  const table = {
    kind: 'Table',
    apiVersion: metaApiVersion(how),
    metadata: { resourceVersion: String(entry.revision) },
    columnDefinitions: columnsOf(strategy),
    rows: [row],
  };
  return valueResponse(200, table, how);
}

function scaleOf(kind: ServedKind, entry: Entry): Scale {
  return scaleOfObject(scaleViewOf(kind), ruledObject(kind, entry));
}

function scaleOfObject(view: ScaleView, object: ApiObject): Scale {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata ?? {};
  const { wanted, present, selector } = view.read(object);
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: {
      ...(name === undefined ? {} : { name }),
      ...(namespace === undefined ? {} : { namespace }),
      ...(uid === undefined ? {} : { uid }),
      ...(resourceVersion === undefined ? {} : { resourceVersion }),
      ...(creationTimestamp === undefined ? {} : { creationTimestamp }),
    },
    spec: { replicas: wanted },
    status: { replicas: present, ...(selector === '' ? {} : { selector }) },
  };
}
