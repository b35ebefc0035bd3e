// Asks another server what it serves: that it answers is what makes its APIService available.

import type { IncomingMessage } from 'node:http';
import { formatHostPort } from '@wherry/formats';
import { groups, type UserInfo } from '../auth/user.ts';
import { serverAddresses } from '../proxying/service-endpoints.ts';
import { failedCheck, missingParts, passed, type Verdict } from './availability.ts';
import { callerHeaders, type ExtensionClient } from './extension-client.ts';
import type { ExtensionServer, ExtensionServers } from './extension-servers.ts';
import type { ToldResource } from './merged-discovery.ts';

export interface Checked {
  readonly verdict: Verdict;
  /** What it said; undefined when it said nothing. */
  readonly told: { readonly resources: readonly ToldResource[]; readonly openApiUrl: string | undefined } | undefined;
}

const ANSWER_MS_MAX = 5_000;
const BODY_BYTES_MAX = 4 << 20;
/** One of several that does not answer makes no API unavailable. */
const ATTEMPTS_MAX = 5;

/** Upstream's identity for these questions; whoever it is must be allowed to ask. */
const asker: UserInfo = { name: 'system:kube-aggregator', uid: '', groups: [groups.masters], extra: {} };

export async function checkExtension(
  server: ExtensionServer,
  servers: ExtensionServers,
  client: ExtensionClient,
  signal: AbortSignal,
): Promise<Checked> {
  const facts = servers.facts(server);
  const missing = missingParts(server.object, facts);
  if (missing !== undefined) return { verdict: missing, told: undefined };
  const addresses = serverAddresses(server.port, facts).slice(0, ATTEMPTS_MAX);
  const path = `/apis/${server.group}/${server.version}`;
  let problem = 'no endpoints';
  for (const address of addresses) {
    const url = `https://${formatHostPort(address.host, address.port)}${path}`;
    const get = async (what: string) => {
      const headers = { accept: ['application/json'], ...callerHeaders(asker) };
      const request = { method: 'GET', path: what, headers, signal, answerMsMax: ANSWER_MS_MAX };
      return read(await client.request(server, address, request));
    };
    try {
      const { status, body } = await get(path);
      if (status >= 200 && status < 300) {
        const { resources = [] } = JSON.parse(body) as { readonly resources?: readonly ToldResource[] };
        return { verdict: passed, told: { resources, openApiUrl: openApiUrlIn(await get('/openapi/v3'), path) } };
      }
      problem = `bad status from ${url}: ${status}`;
    } catch (error) {
      if (signal.aborted) throw error;
      problem = error instanceof Error ? error.message : String(error);
    }
    problem = `failing or missing response from ${url}: ${problem}`;
  }
  return { verdict: failedCheck(problem), told: undefined };
}

async function read(response: IncomingMessage): Promise<{ readonly status: number; readonly body: string }> {
  const chunks: Buffer[] = [];
  let sizeBytes = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    sizeBytes += chunk.length;
    if (sizeBytes > BODY_BYTES_MAX) throw new Error(`the answer is longer than ${BODY_BYTES_MAX} bytes`);
    chunks.push(chunk);
  }
  return { status: response.statusCode ?? 0, body: Buffer.concat(chunks).toString() };
}

/** Older servers have no OpenAPI v3 documents. */
function openApiUrlIn(index: { readonly status: number; readonly body: string }, path: string): string | undefined {
  if (index.status !== 200) return undefined;
  const { paths } = JSON.parse(index.body) as {
    readonly paths?: Readonly<Record<string, { readonly serverRelativeURL?: string }>>;
  };
  return paths?.[path.slice(1)]?.serverRelativeURL;
}
