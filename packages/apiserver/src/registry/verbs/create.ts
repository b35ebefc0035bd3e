import {
  type ApiObject,
  applyDefaults,
  emptyValue,
  forbidden,
  generateNameConflict,
  invalid,
  isAlreadyExists,
  type ObjectMeta,
  type ObjectNode,
} from '@wherry/api';
import { randomSuffix } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import { withErrorLimit } from '@wherry/kinds';
import type { UserInfo } from '../../auth/user.ts';
import type { Entry } from '../../cache/entry.ts';
import type { Entries } from '../../managedfields/track-update.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { ruledType } from '../../resources/custom-conversion.ts';
import { expectedOf, readObject } from '../../resources/decode.ts';
import { plainFailure } from '../../resources/generic-error.ts';
import { isTooLarge, mayHaveHappened, withoutManagedFields } from '../../resources/object-store.ts';
import type { ServedKind, StoredKind } from '../../resources/served-kind.ts';
import { type Registry, type ResourceRequest, type StoredRequest, strategyContext } from '../context.ts';
import { entriesOfNew, type FieldManager, fieldManagerOf, settledMetadata } from '../field-tracking.ts';
import { generatedName, metadataErrors } from '../metadata.ts';
import { inNamespace } from '../name-checks.ts';
import { parseWriteOptions } from '../options.ts';
import { withoutRepeatedOwners } from '../owner-references.ts';
import { entryResponse } from '../responses/object-response.ts';

/** Upstream tries as often before it gives up on a generated name. */
const GENERATED_NAME_ATTEMPTS = 8;

export async function create(from: StoredRequest): Promise<ApiResponse> {
  const { kind, stored, info, registry } = from;
  const options = parseWriteOptions(from.query, 'CreateOptions');
  const body = await readObject(from.request, expectedOf(kind), options.fieldValidation);
  from.warnings.push(...body.warnings);
  const entry = await createObject(registry, {
    kind,
    stored,
    namespace: stored.namespaced ? info.namespace : '',
    object: withoutRepeatedOwners(body.object, from.warnings),
    user: from.user,
    dryRun: options.dryRun,
    warnings: from.warnings,
    managed: fieldManagerOf(from, options.fieldManager),
    from,
  });
  return entryResponse(from, 201, entry);
}

export interface Creation {
  readonly kind: ServedKind;
  readonly stored: StoredKind;
  readonly namespace: string;
  /** In the served version, decoded; its metadata is not trusted. */
  readonly object: ApiObject;
  readonly user: UserInfo;
  readonly dryRun: boolean;
  readonly warnings: string[];
  /** Who writes, or what is known already of who owns what. */
  readonly managed: FieldManager | KnownManagers;
  /** Absent for what the server makes by itself. */
  readonly from?: ResourceRequest;
}

/** What applying a configuration has found out. */
export interface KnownManagers {
  readonly entries: Entries;
}

/** Everything from a decoded body to the stored object; also for the server's own objects. */
export async function createObject(registry: Registry, creation: Creation): Promise<Entry> {
  const admitted = await admittedObject(registry, creation);
  const { name = '', generateName = '' } = admitted.metadata ?? {};
  if (name !== '' || generateName === '') {
    return createNamed(registry, creation, admitted, name);
  }
  let generated = '';
  for (let attempt = 0; attempt < GENERATED_NAME_ATTEMPTS; attempt += 1) {
    generated = generatedName(generateName, randomSuffix(registry.random));
    try {
      return await createNamed(registry, creation, admitted, generated);
    } catch (error) {
      if (!isAlreadyExists(error)) {
        throw error;
      }
    }
  }
  throw generateNameConflict(creation.stored, generated, 1);
}

async function createNamed(registry: Registry, creation: Creation, admitted: ApiObject, name: string): Promise<Entry> {
  const { stored, dryRun } = creation;
  const object = withoutResourceVersion(await validated(registry, creation, admitted, name), dryRun);
  const granted = await registry.allocation.allocate(stored, object, undefined, dryRun);
  try {
    const { recoding } = creation.kind.custom ?? {};
    const storable = recoding === undefined ? granted.object : await recoding.write(granted.object);
    return await registry.store.create(stored, storable, dryRun).catch((error: unknown) => {
      if (!isTooLarge(error) || 'entries' in creation.managed) throw error;
      return registry.store.create(stored, withoutManagedFields(storable), dryRun);
    });
  } catch (error) {
    if (!mayHaveHappened(error)) {
      await granted.giveBack();
    }
    throw error;
  }
}

/** Upstream's storage refuses a resourceVersion: after admission, not in a dry run, and only if it is a number. */
function withoutResourceVersion(object: ApiObject, dryRun: boolean): ApiObject {
  if (object.metadata?.resourceVersion === undefined) return object;
  const { resourceVersion = '', ...metadata } = object.metadata;
  if (!dryRun && /^0*[1-9]\d*$/.test(resourceVersion)) {
    throw plainFailure('resourceVersion should not be set on objects to be created');
  }
  return { ...object, metadata };
}

const attributesOf = ({ stored, namespace, user, dryRun, warnings, from }: Creation) =>
  ({
    operation: 'CREATE',
    stored,
    subresource: '',
    namespace,
    old: undefined,
    user,
    dryRun,
    warnings,
    ...(from !== undefined && { from }),
  }) as const;

/** What admission makes of the object, in the stored version. It has no uid yet, and maybe no name. */
async function admittedObject(registry: Registry, creation: Creation): Promise<ApiObject> {
  const { kind, stored, namespace } = creation;
  const { resource } = kind;
  const defaulted = applyDefaults(resource.group, resource.version, resource.kind, creation.object);
  const { managed } = creation;
  const managedFields =
    'entries' in managed ? managed.entries : entriesOfNew(registry, kind, withoutDeletion(defaulted), managed);
  const metadata = { ...clientMetadata(creation.object, namespace), ...(managedFields && { managedFields }) };
  const converted = kind.conversion?.toStored(defaulted) ?? defaulted;
  const object = { ...withoutStatus(converted, creation), ...ruledType(kind, stored), metadata };
  const name = metadata.name ?? '';
  const admitted = await registry.admission.admit({ ...attributesOf(creation), name, object }, object);
  if (admitted === object) return object;
  return withoutStatus(settledMetadata(admitted, object, creation.warnings), creation);
}

/** Server-set metadata, the kind's own rules, and whoever has a say in the finished object. */
async function validated(
  registry: Registry,
  creation: Creation,
  admitted: ApiObject,
  name: string,
): Promise<ApiObject> {
  const { kind, stored, namespace, user, warnings } = creation;
  const { strategy } = kind;
  const metadata = {
    ...clientMetadata(admitted, namespace),
    ...(admitted.metadata?.managedFields && { managedFields: admitted.metadata.managedFields }),
    name,
    uid: registry.random.uuid(),
    creationTimestamp: rfc3339(registry.clock.now()),
    ...(strategy.generation === true ? { generation: 1 } : {}),
  };
  const context = strategyContext(registry, user);
  const ready = strategy.prepareForCreate({ ...admitted, metadata }, context);
  const errors = [
    ...metadataErrors({ ...stored, strategy }, ready.metadata ?? {}),
    ...withErrorLimit(() => strategy.validate(ready, context)),
  ];
  if (errors.length > 0) {
    throw invalid(stored, name, errors);
  }
  if (strategy.warnings !== undefined) {
    warnings.push(...strategy.warnings(ready, undefined));
  }
  if (kind.custom?.isEnding === true) {
    throw forbidden(stored, name, 'create not allowed while custom resource definition is terminating');
  }
  await registry.admission.validate({ ...attributesOf(creation), name, object: ready });
  return ready;
}

/** What is made is not being deleted, whatever it says; nobody comes to own that. */
function withoutDeletion(object: ApiObject): ApiObject {
  const { metadata } = object;
  if (metadata?.deletionTimestamp === undefined && metadata?.deletionGracePeriodSeconds === undefined) {
    return object;
  }
  const { deletionTimestamp: _deletion, deletionGracePeriodSeconds: _grace, ...rest } = metadata;
  return { ...object, metadata: rest };
}

/** The status that a new object begins with, in the version that it has by now. */
function withoutStatus(object: ApiObject, { kind, stored }: Creation): ApiObject {
  const { acceptsStatus = 'never' } = kind.strategy;
  if (acceptsStatus !== 'never' || !kind.hasStatus) return object;
  const { node } = stored.versions.get(object.apiVersion ?? '') ?? kind;
  return withEmptyStatus(object, node);
}

/** What a client says of the status does not count. Upstream writes one always; clients read on without a look. */
function withEmptyStatus(object: ApiObject, { alwaysWritten }: ObjectNode): ApiObject {
  const { status: _status, ...rest } = object as ApiObject & { status?: unknown };
  const field = alwaysWritten.find(({ name }) => name === 'status');
  return field === undefined ? rest : ({ ...rest, status: emptyValue(field.node) } as ApiObject);
}

/** Metadata without what only the server sets. @throws StatusError BadRequest */
function clientMetadata(object: ApiObject, namespace: string): ObjectMeta {
  const given = inNamespace(object, namespace).metadata ?? {};
  const {
    managedFields: _managed,
    selfLink: _self,
    uid: _uid,
    creationTimestamp: _creation,
    deletionTimestamp: _deletion,
    deletionGracePeriodSeconds: _grace,
    ...kept
  } = given;
  return kept;
}
