// Fetches an extension API server's discovery document; a good response makes its APIService available.

import { goErrorText } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import { groups, type UserInfo } from '../auth/user.ts';
import { type BackendResponse, readBodyText } from '../proxying/outbound.ts';
import { type Availability, checkService, failedCheck, passed } from './availability.ts';
import { callerHeaders, type ExtensionClient } from './extension-client.ts';
import type { ExtensionServer, ExtensionServers } from './extension-servers.ts';
import type { RemoteResource } from './merged-discovery.ts';

export interface CheckResult {
  readonly availability: Availability;
  /** Undefined when the check failed. */
  readonly remote:
    | { readonly resources: readonly RemoteResource[]; readonly openApiUrl: string | undefined }
    | undefined;
}

const TIMEOUT_MS = 5_000;
const BODY_BYTES_MAX = 4 << 20;
/** Endpoints to try, so that one bad endpoint does not make the API unavailable. */
const ATTEMPTS_MAX = 5;

/** Upstream's user for discovery checks. */
const aggregatorUser: UserInfo = { name: 'system:kube-aggregator', uid: '', groups: [groups.masters], extra: {} };

export async function checkExtension(
  server: ExtensionServer,
  servers: ExtensionServers,
  client: ExtensionClient,
  signal: AbortSignal,
): Promise<CheckResult> {
  const missing = checkService(server.object, servers.endpoints(server));
  if (missing !== undefined) {
    return { availability: missing, remote: undefined };
  }
  const addresses = servers.addresses(server).slice(0, ATTEMPTS_MAX);
  const path = `/apis/${server.group}/${server.version}`;
  let problem = 'no endpoints';
  for (const address of addresses) {
    const url = `https://${formatHostPort(address.host, address.port)}${path}`;
    const get = async (target: string) => {
      const headers = { accept: ['application/json'], ...callerHeaders(aggregatorUser) };
      const request = { method: 'GET', path: target, headers, signal, responseTimeoutMs: TIMEOUT_MS };
      return read(await client.request(server, { ...address, ...request }));
    };
    try {
      const { status, body } = await get(path);
      if (status >= 200 && status < 300) {
        const { resources = [] } = JSON.parse(body) as { readonly resources?: readonly RemoteResource[] };
        return {
          availability: passed,
          remote: { resources, openApiUrl: openApiUrlIn(await get('/openapi/v3'), path) },
        };
      }
      problem = `bad status from ${url}: ${status}`;
    } catch (error) {
      if (signal.aborted) {
        throw error;
      }
      problem = `Get "${url}": ${goErrorText((error as Error).cause ?? error)}`;
    }
    problem = `failing or missing response from ${url}: ${problem}`;
  }
  return { availability: failedCheck(problem), remote: undefined };
}

async function read(response: BackendResponse): Promise<{ readonly status: number; readonly body: string }> {
  return { status: response.statusCode ?? 0, body: await readBodyText(response, BODY_BYTES_MAX) };
}

/** Older servers have no OpenAPI v3 documents. */
function openApiUrlIn(index: { readonly status: number; readonly body: string }, path: string): string | undefined {
  if (index.status !== 200) {
    return undefined;
  }
  const { paths } = JSON.parse(index.body) as {
    readonly paths?: Readonly<Record<string, { readonly serverRelativeURL?: string }>>;
  };
  return paths?.[path.slice(1)]?.serverRelativeURL;
}
