import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import type { Pod } from '@wherry/api';
import { callerOf, type DelegatedAccess } from '@wherry/client';
import { messageOf } from '@wherry/formats';
import { attemptsJson } from '../explanation/attempt-json.ts';
import type { AttemptLog } from '../explanation/attempt-log.ts';
import { resourceMetrics } from './resource-metrics.ts';

const ATTEMPTS = '/attempts';
const RESOURCES = '/metrics/resources';

/**
 * Serves the paths that tell of single pods, so they need credentials also on loopback. `/attempts?pod=namespace/name`
 * has a pod's recent scheduling attempts, newest first, and `/metrics/resources` the requests and limits of all.
 */
export function attemptsEndpoint(
  attempts: AttemptLog,
  access: DelegatedAccess,
  clientCa: string | undefined,
  pods: () => readonly Pod[],
): RequestListener {
  const handle = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const { pathname, searchParams } = new URL(request.url ?? '/', 'http://scheduler');
    if (pathname !== ATTEMPTS && pathname !== RESOURCES) {
      return send(response, 404, { message: 'page not found' });
    }
    if (request.method !== 'GET') {
      return send(response, 405, { message: 'method not allowed' });
    }
    const refused = await access.refuseCaller(await callerOf(request, { clients: clientCa }, access), 'get', pathname);
    if (refused !== undefined) {
      return send(response, refused.code, { message: refused.message });
    }
    if (pathname === RESOURCES) {
      const text = await resourceMetrics(pods());
      response.writeHead(200, { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' }).end(text);
      return;
    }
    const pod = searchParams.get('pod');
    if (pod === null) {
      return send(response, 400, { message: 'name a pod: ?pod=namespace/name' });
    }
    send(response, 200, attemptsJson(attempts, pod));
  };
  return (request, response) => {
    handle(request, response).catch((error: unknown) => send(response, 500, { message: messageOf(error) }));
  };
}

function send(response: ServerResponse, code: number, body: object): void {
  response.writeHead(code, { 'content-type': 'application/json' });
  response.end(JSON.stringify(body));
}
