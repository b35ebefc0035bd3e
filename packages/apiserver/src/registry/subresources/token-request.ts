import {
  applyDefaults,
  badRequest,
  conflict,
  type FieldError,
  facts,
  invalid,
  invalidValue,
  notFound,
  resources,
  type TokenRequest,
} from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import type { BoundReference, ServiceAccountTokens, TokenOptions } from '../../auth/service-account-tokens.ts';
import { valueResponse } from '../../codecs/respond.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { readObject } from '../../resources/decode.ts';
import type { StoredRequest } from '../context.ts';
import { parseWriteOptions } from '../options.ts';

const GROUP = 'authentication.k8s.io';
const EXPIRATION_SECONDS_MIN = 600;
const EXPIRATION_SECONDS_MAX = 2 ** 32;
const EXPIRATION_SECONDS_DEFAULT = 3600;
/** What kubelets ask for; such tokens live longer than they say, for clients that do not reload. */
const KUBELET_EXPIRATION_SECONDS = 3607;
const EXTENDED_EXPIRATION_SECONDS = 365 * 24 * 3600;

/** POST of `serviceaccounts/<name>/token`. */
export async function requestToken(from: StoredRequest, tokens: ServiceAccountTokens): Promise<ApiResponse> {
  const { info, registry } = from;
  const admitted = await admittedRequest(from);
  checkMetadata(admitted, info.namespace, info.name);
  const account = await registry.reader.readFresh(resources.serviceaccounts, info.namespace, info.name);
  if (account === undefined) {
    throw notFound(resources.serviceaccounts, info.name);
  }
  const asked = admitted.spec.expirationSeconds ?? EXPIRATION_SECONDS_DEFAULT;
  checkExpiration(asked);
  // kubectl leaves the field out although the schema requires it.
  const wanted: readonly string[] | undefined = admitted.spec.audiences;
  const audiences = wanted === undefined || wanted.length === 0 ? tokens.audiences : wanted;
  const bound = await boundObject(from, admitted);
  const expirationSeconds = shortened(asked, tokens.options, from.warnings);
  const isExtended =
    tokens.options.extendExpiration &&
    expirationSeconds === KUBELET_EXPIRATION_SECONDS &&
    bound.pod !== undefined &&
    audiences.every((audience) => tokens.audiences.includes(audience));
  const now = registry.clock.now();
  const { token } = tokens.sign(
    {
      namespace: info.namespace,
      serviceaccount: { name: info.name, uid: account.metadata?.uid ?? '' },
      ...bound,
      ...(isExtended ? { warnafter: Math.floor(now / 1000) + expirationSeconds } : {}),
    },
    audiences,
    isExtended ? EXTENDED_EXPIRATION_SECONDS : expirationSeconds,
  );
  const answer: TokenRequest = {
    ...admitted,
    metadata: {
      ...admitted.metadata,
      name: info.name,
      namespace: info.namespace,
      uid: registry.random.uuid(),
      creationTimestamp: rfc3339(now),
    },
    spec: { ...admitted.spec, audiences, expirationSeconds },
    status: { token, expirationTimestamp: rfc3339(now + expirationSeconds * 1000) },
  };
  return valueResponse(201, answer, from.how);
}

async function admittedRequest(from: StoredRequest): Promise<TokenRequest> {
  const { info, registry, user, warnings } = from;
  const options = parseWriteOptions(from.query, 'CreateOptions');
  const node = facts.ofKind(GROUP, 'v1', 'TokenRequest');
  if (node === undefined) {
    throw new Error('No facts about TokenRequest');
  }
  const expected = { group: GROUP, version: 'v1', kind: 'TokenRequest', node };
  const body = await readObject(from.request, expected, options.fieldValidation);
  const request = applyDefaults(expected.group, expected.version, expected.kind, body.object as TokenRequest);
  const about = { operation: 'CREATE', stored: from.stored, subresource: 'token', old: undefined } as const;
  const { namespace, name } = info;
  const { dryRun } = options;
  const attributes = { ...about, namespace, name, object: request, user, dryRun, warnings, from };
  return (await registry.admission.admitPosted(attributes, request)) as TokenRequest;
}

function refuse(name: string, errors: readonly FieldError[]): never {
  throw invalid({ group: GROUP, kind: 'TokenRequest' }, name, errors);
}

function checkMetadata({ metadata }: TokenRequest, namespace: string, name: string): void {
  const { name: givenName = '', namespace: givenNamespace = '' } = metadata ?? {};
  if (givenName !== '' && givenName !== name) {
    refuse(name, [invalidValue('metadata.name', givenName, 'must match the service account name if specified')]);
  }
  if (givenNamespace !== '' && givenNamespace !== namespace) {
    const text = 'must match the service account namespace if specified';
    refuse(name, [invalidValue('metadata.namespace', givenNamespace, text)]);
  }
}

function checkExpiration(seconds: number): void {
  const path = 'spec.expirationSeconds';
  if (seconds < EXPIRATION_SECONDS_MIN) {
    refuse('', [invalidValue(path, seconds, 'may not specify a duration less than 10 minutes')]);
  }
  if (seconds > EXPIRATION_SECONDS_MAX) {
    refuse('', [invalidValue(path, seconds, 'may not specify a duration larger than 2^32 seconds')]);
  }
}

function shortened(seconds: number, { expirationSecondsMax }: TokenOptions, warnings: string[]): number {
  if (expirationSecondsMax === 0 || seconds <= expirationSecondsMax) {
    return seconds;
  }
  warnings.push(`requested expiration of ${seconds} seconds shortened to ${expirationSecondsMax} seconds`);
  return expirationSecondsMax;
}

interface Bound {
  readonly pod?: BoundReference;
  readonly node?: BoundReference;
  readonly secret?: BoundReference;
}

/** The object whose life the token shares; a pod's node is noted as well. */
async function boundObject(from: StoredRequest, { spec }: TokenRequest): Promise<Bound> {
  if (spec.boundObjectRef === undefined) {
    return {};
  }
  const { reader } = from.registry;
  const { namespace, name: account } = from.info;
  const { kind = '', apiVersion = '', name = '', uid = '' } = spec.boundObjectRef;
  const found = { kind, name, wanted: uid };
  switch (apiVersion.includes('/') ? '' : kind) {
    case 'Pod': {
      const pod = await reader.readFresh(resources.pods, namespace, name);
      if (pod === undefined) {
        throw notFound(resources.pods, name);
      }
      if (pod.spec?.serviceAccountName !== account) {
        throw badRequest(
          `cannot bind token for serviceaccount ${JSON.stringify(account)} to pod running with different serviceaccount name.`,
        );
      }
      const bound = withUid(found, pod.metadata?.uid);
      const nodeName = pod.spec.nodeName ?? '';
      const node = nodeName === '' ? undefined : await reader.readFresh(resources.nodes, '', nodeName);
      const nodeUid = node?.metadata?.uid;
      return nodeName === ''
        ? { pod: bound }
        : { pod: bound, node: { name: nodeName, ...(nodeUid === undefined ? {} : { uid: nodeUid }) } };
    }
    case 'Node': {
      const node = await reader.readFresh(resources.nodes, '', name);
      if (node === undefined) {
        throw notFound(resources.nodes, name);
      }
      return { node: withUid(found, node.metadata?.uid) };
    }
    case 'Secret': {
      const secret = await reader.readFresh(resources.secrets, namespace, name);
      if (secret === undefined) {
        throw notFound(resources.secrets, name);
      }
      return { secret: withUid(found, secret.metadata?.uid) };
    }
    default: {
      const groupVersion = apiVersion.includes('/') ? apiVersion : `/${apiVersion}`;
      throw badRequest(`cannot bind token to object of type ${groupVersion}, Kind=${kind}`);
    }
  }
}

function withUid(
  { kind, name, wanted }: { readonly kind: string; readonly name: string; readonly wanted: string },
  uid = '',
): BoundReference {
  if (wanted !== '' && wanted !== uid) {
    throw conflict(
      { group: '', resource: kind },
      name,
      `the UID in the bound object reference (${wanted}) does not match the UID in record. The object might have been deleted and then recreated`,
    );
  }
  return { name, uid };
}
