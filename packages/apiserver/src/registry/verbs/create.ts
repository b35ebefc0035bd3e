// The verb `create`, for every kind.
//
// The problem. A request's body is incomplete and untrusted, and several parties may change or reject it: defaults,
// admission plugins, webhooks and the kind's own rules. Controllers later read it without checking it again.
//
// The idea. The stages have a fixed order, in which all who change the object come before all who judge it:
//   decode → defaults → managedFields → mutating admission → uid and name → strategy → validation
//   → a Service's addresses → validating admission → write
//
// The invariant. What is stored has passed validation in the form in which it is stored, apart from the addresses that
// a Service is given. If a mutating webhook ran after validation, it could store a pod that no client could create.
//
// Admission is on the path of every create, so a webhook that hangs stops them all, also that of its own replacement:
// `wherry lab run webhook-lockout`.
//
// Upstream: k8s.io/apiserver/pkg/endpoints/handlers/create.go and pkg/registry/rest/create.go, BeforeCreate.

import {
  type ApiObject,
  applyDefaults,
  emptyValue,
  forbidden,
  generateNameConflict,
  invalid,
  isAlreadyExists,
  type ObjectNode,
} from '@wherry/api';
import { declareWait, logWaitFromNow, randomSuffix } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import { withErrorLimit } from '@wherry/kinds';
import type { AdmissionContext } from '../../admission/chain.ts';
import type { UserInfo } from '../../auth/user.ts';
import type { Entry } from '../../cache/entry.ts';
import type { Entries } from '../../managedfields/track-update.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { genericError } from '../../request/generic-error.ts';
import { strategyTypeMeta } from '../../resources/custom-conversion.ts';
import { expectedOf, readObject } from '../../resources/decode.ts';
import { isTooLarge, mayHaveHappened, withoutManagedFields } from '../../resources/object-store.ts';
import type { ServedKind, StoredKind } from '../../resources/served-kind.ts';
import { authorizeCreate } from '../authorize-create.ts';
import { allocatorOf, type Registry, type RequestContext, type StoredContext, strategyContext } from '../context.ts';
import { entriesOfNew, type FieldManager, fieldManagerOf, repairAdmittedMetadata } from '../field-tracking.ts';
import { clientMetadata, generatedName, metadataErrors } from '../metadata.ts';
import { inNamespace } from '../name-checks.ts';
import { parseWriteOptions } from '../options.ts';
import { withoutRepeatedOwners } from '../owner-references.ts';
import { privilegeErrors } from '../privileges.ts';
import { entryResponse } from '../responses/object-response.ts';

/** Upstream's number of attempts to find a free name for `generateName`. */
const GENERATED_NAME_ATTEMPTS = 8;
/** How long a CustomResourceDefinition counts as new, and how long a create then waits. */
const NEW_DEFINITION = declareWait({
  id: 'new-definition',
  kind: 'queue',
  reason: 'the API server held a create, because its CustomResourceDefinition was new',
  promptMs: 0,
  ms: 2_000,
  upstream: {
    source: 'staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go, serveResource',
    length: '2 s',
  },
  standing: { kind: 'checked', experiment: 'custom-resources' },
});

export async function create(context: StoredContext): Promise<ApiResponse> {
  const { kind, storedKind, info, registry } = context;
  const settling = waitForOtherServers(context);
  if (settling !== undefined) {
    await settling;
  }
  const options = parseWriteOptions(context.query, 'CreateOptions');
  const body = await readObject(context.request, expectedOf(kind), options.fieldValidation);
  context.warnings.push(...body.warnings);
  const entry = await createObject(registry, {
    kind,
    storedKind,
    namespace: storedKind.namespaced ? info.namespace : '',
    object: withoutRepeatedOwners(body.object, context.warnings),
    user: context.user,
    dryRun: options.dryRun,
    warnings: context.warnings,
    managed: fieldManagerOf(context, options.fieldManager),
    context,
  });
  return entryResponse(context, 201, entry);
}

/**
 * Another API server may not know yet that a definition is established, and would answer 404 for the new object.
 * Upstream: serveResource in k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go.
 */
function waitForOtherServers({ kind, registry }: StoredContext): Promise<void> | undefined {
  const { clock, logger, lengthOf } = registry;
  const establishedMs = kind.custom?.establishedMs;
  const ms = lengthOf(NEW_DEFINITION);
  if (establishedMs === undefined || clock.now() - establishedMs >= ms) {
    return undefined;
  }
  logWaitFromNow(logger, { ...NEW_DEFINITION, ms });
  return clock.sleep(ms);
}

export interface Creation {
  readonly kind: ServedKind;
  readonly storedKind: StoredKind;
  readonly namespace: string;
  /** Decoded, in the served version. Its metadata is still untrusted. */
  readonly object: ApiObject;
  readonly user: UserInfo;
  readonly dryRun: boolean;
  readonly warnings: string[];
  /** The field manager, or the managedFields that server-side apply has already computed. */
  readonly managed: FieldManager | KnownManagers;
  /** Absent for the API server's own writes. */
  readonly context?: RequestContext;
  /** What admission gets in place of `context` for the API server's own writes. */
  readonly ownContext?: AdmissionContext | undefined;
}

/** managedFields computed by server-side apply. */
export interface KnownManagers {
  readonly entries: Entries;
}

/**
 * Creates a decoded object: defaults, field tracking, mutating admission, strategy, validation, Service allocation,
 * validating admission, write. The API server's own writes take this path too.
 */
export async function createObject(registry: Registry, creation: Creation): Promise<Entry> {
  const admitted = await mutate(registry, creation);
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
  throw generateNameConflict(creation.storedKind, generated, 1);
}

async function createNamed(registry: Registry, creation: Creation, admitted: ApiObject, name: string): Promise<Entry> {
  const { storedKind, dryRun } = creation;
  const signal = creation.context?.signal;
  const candidate = await prepareAndValidate(registry, creation, admitted, name);
  const allocated = await allocatorOf(registry, storedKind)?.allocate(candidate, undefined, dryRun);
  const object = allocated?.object ?? candidate;
  creation.warnings.push(...registry.gatedApi.warningsOfCreate(creation.kind));
  for (const warning of creation.kind.strategy.warnings?.(candidate, undefined) ?? []) {
    creation.warnings.push(warning);
  }

  try {
    await registry.admission.validate({ ...admissionAttributes(creation), name, object });
    const complete = withoutResourceVersion(object, dryRun);
    const { converter } = creation.kind.custom ?? {};
    const storable = converter === undefined ? complete : await converter.toStored(complete);
    return await registry.objects.create(storedKind, storable, dryRun, signal).catch((error: unknown) => {
      if (!isTooLarge(error) || 'entries' in creation.managed) {
        throw error;
      }
      return registry.objects.create(storedKind, withoutManagedFields(storable), dryRun, signal);
    });
  } catch (error) {
    if (!mayHaveHappened(error)) {
      await allocated?.rollback();
    }
    throw error;
  }
}

/** As upstream, a resourceVersion is rejected after admission, only if it is a number, and not in a dry run. */
function withoutResourceVersion(object: ApiObject, dryRun: boolean): ApiObject {
  if (object.metadata?.resourceVersion === undefined) {
    return object;
  }
  const { resourceVersion = '', ...metadata } = object.metadata;
  if (!dryRun && /^0*[1-9]\d*$/.test(resourceVersion)) {
    throw genericError('resourceVersion should not be set on objects to be created');
  }
  return { ...object, metadata };
}

function admissionAttributes(creation: Creation) {
  const { storedKind, namespace, user, dryRun, warnings } = creation;
  const context = creation.context ?? creation.ownContext;
  return {
    operation: 'CREATE',
    storedKind,
    subresource: '',
    namespace,
    old: undefined,
    user,
    dryRun,
    warnings,
    ...(context !== undefined && { context }),
  } as const;
}

/**
 * Applies defaults, field tracking and mutating admission. The result has no uid yet, and no name if it is generated.
 */
async function mutate(registry: Registry, creation: Creation): Promise<ApiObject> {
  const { kind, storedKind, namespace } = creation;
  const { resource } = kind;
  const defaulted = applyDefaults(resource.group, resource.version, resource.kind, creation.object);
  const { managed } = creation;
  const managedFields = 'entries' in managed ? managed.entries : entriesOfNew(registry, kind, defaulted, managed);
  const metadata = {
    ...clientMetadata(inNamespace(creation.object, namespace)),
    ...(managedFields && { managedFields }),
  };
  const converted = kind.conversion?.toStored(defaulted) ?? defaulted;
  const object = { ...withoutStatus(converted, creation), ...strategyTypeMeta(kind, storedKind), metadata };
  const name = metadata.name ?? '';
  const admitted = await registry.admission.admit({ ...admissionAttributes(creation), name, object }, object);
  if (admitted === object) {
    return object;
  }
  return withoutStatus(repairAdmittedMetadata(admitted, object, creation.warnings), creation);
}

/**
 * Fills in the system metadata, then runs the strategy and validation. A PUT or an apply arrives
 * here when its object does not exist, and has not been authorized to create it yet.
 */
async function prepareAndValidate(
  registry: Registry,
  creation: Creation,
  admitted: ApiObject,
  name: string,
): Promise<ApiObject> {
  const { kind, storedKind, namespace, user } = creation;
  const { strategy } = kind;
  const metadata = {
    ...clientMetadata(inNamespace(admitted, namespace)),
    ...(admitted.metadata?.managedFields && { managedFields: admitted.metadata.managedFields }),
    name,
    uid: registry.random.uuid(),
    creationTimestamp: rfc3339(registry.clock.now()),
    ...(strategy.generation === true ? { generation: 1 } : {}),
  };
  const strategyInput = strategyContext(registry, user);
  const enabled = registry.gatedApi.withoutDisabledFields(kind, { ...admitted, metadata });
  const candidate = strategy.prepareForCreate(enabled, strategyInput);

  const errors = [
    ...metadataErrors({ ...storedKind, strategy }, candidate.metadata ?? {}),
    ...withErrorLimit(() => strategy.validate(candidate, strategyInput)),
    ...(registry.deniesPrivileged ? privilegeErrors(storedKind, candidate) : []),
  ];
  if (errors.length > 0) {
    throw invalid(storedKind, name, errors);
  }
  if (kind.custom?.isTerminating === true) {
    throw forbidden(storedKind, name, 'create not allowed while custom resource definition is terminating');
  }
  if (creation.context !== undefined) {
    await authorizeCreate(creation.context);
  }
  return candidate;
}

/** Resets the status, unless the kind accepts one on create. */
function withoutStatus(object: ApiObject, { kind, storedKind }: Creation): ApiObject {
  const { acceptsStatus = 'never' } = kind.strategy;
  if (acceptsStatus !== 'never' || !kind.hasStatus) {
    return object;
  }
  const { node } = storedKind.versions.get(object.apiVersion ?? '') ?? kind;
  return withEmptyStatus(object, node);
}

/** Replaces the client's status with an empty one: upstream always writes it, and clients read it without checking. */
function withEmptyStatus(object: ApiObject, { alwaysWritten }: ObjectNode): ApiObject {
  const { status: _status, ...rest } = object as ApiObject & { status?: unknown };
  const field = alwaysWritten.find(({ name }) => name === 'status');
  return field === undefined ? rest : ({ ...rest, status: emptyValue(field.node) } as ApiObject);
}
