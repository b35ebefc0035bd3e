// Upstream: pkg/registry/core/serviceaccount/storage/token.go.

import {
  applyDefaults,
  badRequest,
  conflict,
  type FieldError,
  type FieldValidation,
  invalid,
  invalidValue,
  quote,
  resources,
  type Stored,
  type TokenRequest,
} from '@wherry/api';
import { rfc3339, withoutUndefined } from '@wherry/formats';
import type {
  BoundClaims,
  BoundReference,
  ServiceAccountTokens,
  TokenOptions,
} from '../../auth/service-account-tokens.ts';
import { valueResponse } from '../../codecs/respond.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { builtInKind, readObject } from '../../resources/decode.ts';
import { requestAttributes, type StoredContext } from '../context.ts';
import { inNamespace } from '../name-checks.ts';
import { parseWriteOptions } from '../options.ts';

const GROUP = 'authentication.k8s.io';
const EXPIRATION_SECONDS_MIN = 600;
const EXPIRATION_SECONDS_MAX = 2 ** 32;
const EXPIRATION_SECONDS_DEFAULT = 3600;
/** The lifetime that projected tokens request. Such tokens are extended, for clients that do not reload them. */
const KUBELET_EXPIRATION_SECONDS = 3607;
const EXTENDED_EXPIRATION_SECONDS = 365 * 24 * 3600;

/** POST of `serviceaccounts/<name>/token`. */
export async function requestToken(context: StoredContext, tokens: ServiceAccountTokens): Promise<ApiResponse> {
  const { info, registry } = context;
  const options = parseWriteOptions(context.query, 'CreateOptions');
  const request = await readRequest(context, options.fieldValidation);
  const attributes = {
    ...requestAttributes(context, options.dryRun),
    storedKind: context.storedKind,
    operation: 'CREATE',
  } as const;
  const admitted = (await registry.admission.admit({ ...attributes, object: request }, request)) as TokenRequest;
  checkMetadata(admitted, info.namespace, info.name);
  // A uid is a precondition, and another API server may just have replaced the account.
  if (admitted.metadata?.uid) {
    await registry.objects.fresh();
  }
  const account = await registry.reader.readExisting(resources.serviceaccounts, info.namespace, info.name);
  checkUid(admitted, info.name, account.metadata.uid);
  const requestedSeconds = admitted.spec.expirationSeconds ?? EXPIRATION_SECONDS_DEFAULT;
  checkExpiration(requestedSeconds);
  // kubectl omits the field although the schema requires it.
  const requested: readonly string[] | undefined = admitted.spec.audiences;
  const audiences = requested === undefined || requested.length === 0 ? tokens.audiences : requested;
  const metadata = {
    ...admitted.metadata,
    name: info.name,
    namespace: info.namespace,
    uid: account.metadata.uid,
    creationTimestamp: rfc3339(registry.clock.now()),
  };
  // A policy about audiences must see those that the token gets.
  const completed: TokenRequest = { ...admitted, metadata, spec: { ...admitted.spec, audiences } };
  await registry.admission.validate({ ...attributes, object: completed });
  const bound = await boundObject(context, admitted);
  const expirationSeconds = shortened(requestedSeconds, tokens.options, context.warnings);
  const isExtended =
    tokens.options.extendExpiration &&
    expirationSeconds === KUBELET_EXPIRATION_SECONDS &&
    bound.pod !== undefined &&
    audiences.every((audience) => tokens.audiences.includes(audience));
  const now = registry.clock.now();
  const { token } = tokens.sign(
    {
      namespace: info.namespace,
      serviceaccount: { name: info.name, uid: account.metadata.uid },
      ...bound,
      ...(isExtended ? { warnafter: Math.floor(now / 1000) + expirationSeconds } : {}),
    },
    audiences,
    isExtended ? EXTENDED_EXPIRATION_SECONDS : expirationSeconds,
  );
  const result: TokenRequest = {
    ...completed,
    spec: { ...completed.spec, expirationSeconds },
    status: { token, expirationTimestamp: rfc3339(now + expirationSeconds * 1000) },
  };
  return valueResponse(201, result, context.representation);
}

async function readRequest(context: StoredContext, validation: FieldValidation): Promise<TokenRequest> {
  const expected = builtInKind(GROUP, 'v1', 'TokenRequest');
  const body = await readObject(context.request, expected, validation);
  const request = inNamespace(body.object, context.info.namespace) as TokenRequest;
  return applyDefaults(expected.group, expected.version, expected.kind, request);
}

function throwInvalid(name: string, errors: readonly FieldError[]): never {
  throw invalid({ group: GROUP, kind: 'TokenRequest' }, name, errors);
}

function checkMetadata({ metadata }: TokenRequest, namespace: string, name: string): void {
  const { name: givenName = '', namespace: givenNamespace = '' } = metadata ?? {};
  if (givenName !== '' && givenName !== name) {
    throwInvalid(name, [invalidValue('metadata.name', givenName, 'must match the service account name if specified')]);
  }
  if (givenNamespace !== '' && givenNamespace !== namespace) {
    const text = 'must match the service account namespace if specified';
    throwInvalid(name, [invalidValue('metadata.namespace', givenNamespace, text)]);
  }
}

function checkUid({ metadata }: TokenRequest, name: string, accountUid: string): void {
  const uid = metadata?.uid ?? '';
  if (uid === '' || uid === accountUid) {
    return;
  }
  const detail = `the UID in the token request (${uid}) does not match the UID of the service account (${accountUid})`;
  throw conflict({ group: GROUP, resource: 'TokenRequest' }, name, detail);
}

function checkExpiration(seconds: number): void {
  const path = 'spec.expirationSeconds';
  if (seconds < EXPIRATION_SECONDS_MIN) {
    throwInvalid('', [invalidValue(path, seconds, 'may not specify a duration less than 10 minutes')]);
  }
  if (seconds > EXPIRATION_SECONDS_MAX) {
    throwInvalid('', [invalidValue(path, seconds, 'may not specify a duration larger than 2^32 seconds')]);
  }
}

function shortened(seconds: number, { expirationSecondsMax }: TokenOptions, warnings: string[]): number {
  if (expirationSecondsMax === 0 || seconds <= expirationSecondsMax) {
    return seconds;
  }
  warnings.push(`requested expiration of ${seconds} seconds shortened to ${expirationSecondsMax} seconds`);
  return expirationSecondsMax;
}

type Bound = Pick<BoundClaims, 'pod' | 'node' | 'secret'>;

/** Resolves the object that the token is bound to. For a pod, its node is recorded too. */
async function boundObject(context: StoredContext, { spec }: TokenRequest): Promise<Bound> {
  if (spec.boundObjectRef === undefined) {
    return {};
  }
  const { reader } = context.registry;
  const { namespace, name: account } = context.info;
  const { kind = '', apiVersion = '', name = '', uid = '' } = spec.boundObjectRef;
  const referenceTo = ({ metadata }: Stored): BoundReference => {
    if (uid === '' || uid === metadata.uid) {
      return { name, uid: metadata.uid };
    }
    const detail = `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`;
    throw conflict({ group: '', resource: kind }, name, detail);
  };
  switch (apiVersion.includes('/') ? '' : kind) {
    case 'Pod': {
      const pod = await reader.readExisting(resources.pods, namespace, name);
      if (pod.spec?.serviceAccountName !== account) {
        throw badRequest(
          `cannot bind token for serviceaccount ${quote(account)} to pod running with different serviceaccount name.`,
        );
      }
      const bound = referenceTo(pod);
      const nodeName = pod.spec.nodeName ?? '';
      if (nodeName === '') {
        return { pod: bound };
      }
      const node = await reader.readFresh(resources.nodes, '', nodeName);
      return { pod: bound, node: withoutUndefined({ name: nodeName, uid: node?.metadata.uid }) };
    }
    case 'Node':
      return { node: referenceTo(await reader.readExisting(resources.nodes, '', name)) };
    case 'Secret':
      return { secret: referenceTo(await reader.readExisting(resources.secrets, namespace, name)) };
    default: {
      const groupVersion = apiVersion.includes('/') ? apiVersion : `/${apiVersion}`;
      throw badRequest(`cannot bind token to object of type ${groupVersion}, Kind=${kind}`);
    }
  }
}
