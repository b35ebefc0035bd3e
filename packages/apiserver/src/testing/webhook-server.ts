import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { ApiObject } from '@wherry/api';
import { systemClock } from '@wherry/daemon';
import { type Json, parseJson } from '@wherry/formats';
import { controlPlaneCertificates, ensureTree } from '@wherry/pki';

export interface SeenReview {
  readonly kind: string;
  readonly apiVersion: string;
  readonly request: Readonly<Record<string, unknown>> & {
    readonly uid: string;
    readonly operation: string;
    readonly object: ApiObject | null;
    readonly oldObject: ApiObject | null;
  };
}

/** A webhook's response; `uid` and type are added. */
export type Answer = Readonly<Record<string, unknown>>;

/** A real HTTPS server whose every path is a webhook. */
export interface WebhookServer extends AsyncDisposable {
  /** Responses by path; other paths allow everything. */
  readonly answers: Map<string, (review: SeenReview) => Answer | Promise<Answer>>;
  /** Reviews in the order of their arrival. */
  readonly seen: { readonly path: string; readonly review: SeenReview }[];
  readonly port: number;
  /** In the form of a clientConfig. */
  readonly caBundle: string;
  clientConfig(path: string): { readonly url: string; readonly caBundle: string };
}

/** @param dnsNames for its certificate, beside 127.0.0.1 */
export async function startWebhookServer(dnsNames: readonly string[] = []): Promise<WebhookServer> {
  const folder = await mkdtemp(join(tmpdir(), 'webhooks-'));
  const names = { ipAddresses: [], dnsNames, serviceIp: '10.96.0.1', clusterDomain: 'cluster.local' };
  await ensureTree(folder, controlPlaneCertificates(names), systemClock.now());
  const read = (name: string) => readFile(join(folder, name), 'utf8');
  const authority = await read('ca.crt');
  const answers: WebhookServer['answers'] = new Map();
  const seen: WebhookServer['seen'] = [];
  const tls = { cert: await read('apiserver.crt'), key: await read('apiserver.key') };
  // Without an idle timeout, which could close a connection just as it is reused after a stall.
  const server = createServer({ ...tls, keepAliveTimeout: 0 }, async (request, response) => {
    const path = request.url?.split('?')[0] ?? '';
    const review = parseJson(await text(request)) as SeenReview;
    seen.push({ path, review });
    const answer = (await answers.get(path)?.(review)) ?? { allowed: true };
    const { kind, apiVersion } = review;
    const body = { kind, apiVersion, response: { uid: review.request.uid, ...answer } };
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify(body));
  });
  await new Promise<void>((resolve) => server.listen(0, resolve));
  const { port } = server.address() as AddressInfo;
  const caBundle = Buffer.from(authority).toString('base64');
  return {
    answers,
    seen,
    port,
    caBundle,
    clientConfig: (path) => ({ url: `https://127.0.0.1:${port}${path}`, caBundle }),
    [Symbol.asyncDispose]: async () => {
      server.close();
      server.closeAllConnections();
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/** A response that patches the object. */
export function patching(...operations: readonly Json[]): Answer {
  const patch = Buffer.from(JSON.stringify(operations)).toString('base64');
  return { allowed: true, patchType: 'JSONPatch', patch };
}
