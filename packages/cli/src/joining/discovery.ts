// Upstream: cmd/kubeadm/app/discovery/token/token.go.

import type { ConfigMap } from '@wherry/api';
import { resources } from '@wherry/api';
import { objectPath, readBody, type ServerConnection, undiciTransport } from '@wherry/client';
import type { Context } from '@wherry/clusters/home';
import { UNTRUSTED_SERVER } from '@wherry/daemon';
import { describeError, Failure, hasCode } from '@wherry/kubectl/failure';
import { isDetachedSignature } from '@wherry/pki';
import {
  authorityHashes,
  CLUSTER_INFO,
  type ClusterInfo,
  CONTENT_KEY,
  parseClusterInfo,
  signatureKey,
} from '../addons/cluster-info.ts';
import type { TokenText } from './bootstrap-token.ts';

export interface DiscoveryOptions {
  /** `host:port` of an API server. */
  readonly endpoint: string;
  readonly token: TokenText;
  /** `sha256:…` pins of trusted CAs. If empty, any CA signed with the token is trusted. */
  readonly pins: readonly string[];
  readonly timeoutMs: number;
  /** Called once, with the reason, before the first retry. */
  readonly waiting: (why: string) => void;
}

const RETRY_MS = 1_000;
/** Certificates are backdated by this much; a clock that is further behind rejects them. */
const CLOCK_SKEW_MS_MAX = 5 * 60_000;

/**
 * Token-based discovery: reads cluster-info without verifying TLS, checks its JWS signature with the token and its CA
 * against the pins, then reads it again with TLS verified by that CA. The token itself is never sent.
 * @throws Failure with kubeadm's messages
 */
export async function discover(context: Context, options: DiscoveryOptions): Promise<ClusterInfo> {
  const { endpoint, token, pins } = options;
  const server = `https://${endpoint}`;
  const published = await readSigned(context, { server, insecureSkipTlsVerify: true }, options);
  const content = checkSignature(published, token);
  const info = parseClusterInfo(content);
  if (info === undefined) {
    throw new Failure(`malformed kubeconfig in the ${CLUSTER_INFO.name} ConfigMap`);
  }
  if (pins.length === 0) {
    return info;
  }
  checkPins(info.authority, pins);
  const verified = await readSigned(context, { server, ca: info.authority }, options);
  if (verified.data?.[CONTENT_KEY] !== content) {
    throw new Failure(
      `the second kubeconfig from the ${CLUSTER_INFO.name} ConfigMap (using validated TLS) was different from the first`,
    );
  }
  return info;
}

/** @returns the signed kubeconfig */
function checkSignature({ data = {} }: ConfigMap, { id, secret }: TokenText): string {
  const content = data[CONTENT_KEY] ?? '';
  if (!isDetachedSignature(data[signatureKey(id)] ?? '', content, id, secret)) {
    throw new Failure("failed to verify JWS signature of received cluster info object, can't trust this API Server");
  }
  return content;
}

function checkPins(authority: string, pins: readonly string[]): void {
  let hashes: readonly string[];
  try {
    hashes = authorityHashes(authority);
  } catch (error) {
    throw new Failure(`failed to parse cluster CA from the ${CLUSTER_INFO.name} ConfigMap: ${describeError(error)}`);
  }
  if (hashes.some((hash) => pins.includes(hash))) {
    return;
  }
  const found = hashes.map((hash) => `"${hash}"`).join(', ');
  throw new Failure(
    `cluster CA found in ${CLUSTER_INFO.name} ConfigMap is invalid: none of the public keys ${found} are pinned`,
  );
}

/** Retries until cluster-info has a signature for the token; the signer may take a moment for a new token. */
async function readSigned(
  context: Context,
  connection: ServerConnection,
  options: DiscoveryOptions,
): Promise<ConfigMap> {
  const { clock, signal } = context;
  const { id } = options.token;
  const deadlineMs = clock.monotonicMs() + options.timeoutMs;
  let reported = false;
  for (;;) {
    const outcome = await tryToRead(context, connection, id);
    if (outcome.kind === 'read') {
      return outcome.map;
    }
    signal.throwIfAborted();
    if (outcome.kind === 'fatal' || clock.monotonicMs() + RETRY_MS > deadlineMs) {
      throw new Failure(outcome.why);
    }
    if (!reported) {
      options.waiting(outcome.why);
    }
    reported = true;
    await clock.sleep(RETRY_MS, signal);
  }
}

type Outcome =
  | { readonly kind: 'read'; readonly map: ConfigMap }
  | { readonly kind: 'retry'; readonly why: string }
  /** A retry would not help. */
  | { readonly kind: 'fatal'; readonly why: string };

async function tryToRead(context: Context, connection: ServerConnection, tokenId: string): Promise<Outcome> {
  const { namespace, name } = CLUSTER_INFO;
  const transport = undiciTransport(connection);
  try {
    const path = objectPath(resources.configmaps, name, namespace);
    const response = await transport.request({ method: 'GET', path, signal: context.signal });
    const skew = clockProblem(context, response.headers['date']);
    const body = (await readBody(response)).toString('utf8');
    if (skew !== undefined) {
      return { kind: 'fatal', why: skew };
    }
    if (response.status !== 200) {
      return { kind: 'retry', why: statusErrorText(connection.server, response.status) };
    }
    return checkConfigMap(JSON.parse(body), tokenId);
  } catch (error) {
    if (error instanceof SyntaxError) {
      return { kind: 'fatal', why: `${connection.server} is not an API server` };
    }
    return connectionProblem(connection, error);
  } finally {
    await transport.close();
  }
}

function checkConfigMap(map: ConfigMap, tokenId: string): Outcome {
  const { name } = CLUSTER_INFO;
  if (!map.data?.[CONTENT_KEY]) {
    const why = `there is no ${CONTENT_KEY} key in the ${name} ConfigMap. This API Server isn't set up for token bootstrapping, can't connect`;
    return { kind: 'fatal', why };
  }
  if (map.data[signatureKey(tokenId)]) {
    return { kind: 'read', map };
  }
  const why = `could not find a JWS signature in the ${name} ConfigMap for token ID "${tokenId}": token id "${tokenId}" is invalid for this cluster or it has expired. Use "wherry token create" on the control-plane node to create a new valid token`;
  return { kind: 'retry', why };
}

function statusErrorText(server: string, status: number): string {
  const { name } = CLUSTER_INFO;
  const what = `failed to request the ${name} ConfigMap from ${server}`;
  if (status === 401) {
    return `${what}: it does not know bootstrap tokens (start it with --enable-bootstrap-token-auth)`;
  }
  if (status === 403 || status === 404) {
    return `${what}: the cluster does not publish it ("wherry addons apply" does)`;
  }
  return `${what}: it answered ${status}`;
}

function connectionProblem({ server }: ServerConnection, error: unknown): Outcome {
  const isUntrusted =
    hasCode(error, UNTRUSTED_SERVER) || (error instanceof Error && hasCode(error.cause, UNTRUSTED_SERVER));
  const message = describeError(error);
  if (isUntrusted && message.includes('expired or is not yet valid')) {
    return {
      kind: 'fatal',
      why: `the certificate of ${server} is not valid now (${message}): is this host's clock right?`,
    };
  }
  if (isUntrusted) {
    return { kind: 'fatal', why: `the certificate of ${server} is not to be trusted: ${message}` };
  }
  return {
    kind: 'retry',
    why: `failed to request the ${CLUSTER_INFO.name} ConfigMap: cannot reach ${server}: ${message}`,
  };
}

/** Detects clock skew from the Date header, before it shows up as a confusing certificate error. */
function clockProblem({ clock }: Context, date: unknown): string | undefined {
  const serverMs = typeof date === 'string' ? Date.parse(date) : Number.NaN;
  const aheadMs = clock.now() - serverMs;
  if (Number.isNaN(serverMs) || Math.abs(aheadMs) <= CLOCK_SKEW_MS_MAX) {
    return undefined;
  }
  const minutes = Math.round(Math.abs(aheadMs) / 60_000);
  const direction = aheadMs > 0 ? 'ahead of' : 'behind';
  return `this host's clock is ${minutes} minutes ${direction} the API server's: set it right first, certificates allow for five`;
}
