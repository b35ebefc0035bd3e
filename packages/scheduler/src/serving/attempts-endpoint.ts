import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import { callerOf, type DelegatedAccess } from '@wherry/client';
import { messageOf } from '@wherry/formats';
import { attemptsJson } from '../explanation/attempt-json.ts';
import type { AttemptLog } from '../explanation/attempt-log.ts';

const PATH = '/attempts';

/** Serves `GET /attempts?pod=namespace/name`: the pod's recent scheduling attempts, newest first. */
export function attemptsEndpoint(
  attempts: AttemptLog,
  access: DelegatedAccess,
  clientCa: string | undefined,
): RequestListener {
  return (request, response) => {
    handle(attempts, access, clientCa, request, response).catch((error: unknown) =>
      send(response, 500, { message: messageOf(error) }),
    );
  };
}

async function handle(
  attempts: AttemptLog,
  access: DelegatedAccess,
  clientCa: string | undefined,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const url = new URL(request.url ?? '/', 'http://scheduler');
  if (url.pathname !== PATH) return send(response, 404, { message: 'page not found' });
  if (request.method !== 'GET') return send(response, 405, { message: 'method not allowed' });
  const refused = await access.refuseCaller(await callerOf(request, { clients: clientCa }, access), 'get', PATH);
  if (refused !== undefined) return send(response, refused.code, { message: refused.message });
  const pod = url.searchParams.get('pod');
  if (pod === null) return send(response, 400, { message: 'name a pod: ?pod=namespace/name' });
  send(response, 200, attemptsJson(attempts, pod));
}

function send(response: ServerResponse, code: number, body: object): void {
  response.writeHead(code, { 'content-type': 'application/json' });
  response.end(JSON.stringify(body));
}
