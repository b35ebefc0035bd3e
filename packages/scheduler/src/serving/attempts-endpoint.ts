import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import { callerOf, type DelegatedAccess } from '@wherry/client';
import { messageOf } from '@wherry/formats';
import type { AttemptLog } from '../explanation/attempt-log.ts';
import type { AttemptRecord } from '../explanation/attempt-record.ts';
import { numbersText } from '../explanation/numbers.ts';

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
  send(response, 200, { attempts: attempts.of(pod).map(toJson) });
}

/** Lists refusals by node, formats their amounts, and converts typed arrays, which JSON would encode as objects. */
function toJson(record: AttemptRecord): object {
  const { scores } = record;
  const refusals = record.refusals.causes.map(({ plugin, reasons }, index) => {
    const numbers = record.refusals.numbers[index];
    return { node: record.refusals.nodes[index], plugin, reasons, numbers: numbers && numbersText(numbers) };
  });
  if (scores === undefined) return { ...record, refusals };
  const plugins = scores.plugins.map((plugin) => ({ ...plugin, scores: Array.from(plugin.scores) }));
  return { ...record, refusals, scores: { ...scores, totals: Array.from(scores.totals), plugins } };
}

function send(response: ServerResponse, code: number, body: object): void {
  response.writeHead(code, { 'content-type': 'application/json' });
  response.end(JSON.stringify(body));
}
