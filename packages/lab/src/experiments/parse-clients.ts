import { parseDuration, withoutUndefined } from '@wherry/formats';
import type { ApiLoadRequest, methods } from '../clients/request.ts';

/** The keys of a `clients` step, as written in a file. */
export interface RawClients {
  readonly name?: string;
  readonly clients?: number;
  readonly request?: string;
  readonly method?: (typeof methods)[number];
  readonly body?: object;
  readonly padding?: number;
  readonly rate?: number;
  readonly slowRead?: boolean;
  readonly user?: string;
  readonly pattern?: ApiLoadRequest['pattern'];
  readonly over?: string;
  readonly every?: string;
  readonly timeout?: string;
  readonly retry?: string;
}

type Key = keyof RawClients;

const loopKeys: readonly Key[] = ['slowRead', 'method', 'body', 'padding', 'rate'];

/** The keys that each pattern needs, and those that it has no use for. */
const keysOf: Readonly<Record<string, { readonly needs: readonly Key[]; readonly refuses: readonly Key[] }>> = {
  loop: { needs: ['request'], refuses: ['every', 'timeout', 'retry'] },
  informer: { needs: ['request'], refuses: ['every', ...loopKeys] },
  poller: { needs: ['request', 'every'], refuses: loopKeys },
  heartbeat: { needs: [], refuses: ['request', 'user', 'every', ...loopKeys] },
};

/** A shorter pause would let one client keep a simulation from getting on. */
const PAUSE_MS_MIN = 100;

/** @throws Error for keys that do not fit the pattern */
export function parseClients(step: RawClients): ApiLoadRequest {
  const { clients = 1, request: path = '', slowRead = false, user, pattern, rate } = step;
  const who = pattern === undefined ? 'clients without a "pattern"' : `the pattern "${pattern}"`;
  const { needs = [], refuses = [] } = keysOf[pattern ?? 'loop'] ?? {};
  for (const key of needs) {
    if (step[key] === undefined) {
      throw new Error(`"${key}" is needed for ${who}`);
    }
  }
  for (const key of refuses) {
    if (step[key] !== undefined) {
      throw new Error(`"${key}" is of no use for ${who}`);
    }
  }
  if (pattern === 'heartbeat' && !/^[a-z][a-z\d-]{0,49}$/.test(step.name ?? '')) {
    throw new Error('the nodes are named after this step, so its name must be of lower-case letters, digits and "-"');
  }
  if (pattern === 'informer' && /[?&](watch|resourceVersion|limit)=/.test(path)) {
    throw new Error('an informer sets "watch", "resourceVersion" and "limit" itself');
  }
  const ms = (key: 'over' | 'every' | 'timeout' | 'retry'): number | undefined => {
    const value = step[key] === undefined ? undefined : parseDuration(step[key]);
    if (value !== undefined && value < PAUSE_MS_MIN) {
      throw new Error(`"${key}" must be at least ${PAUSE_MS_MIN}ms`);
    }
    return value;
  };
  const times = { overMs: ms('over'), everyMs: ms('every'), timeoutMs: ms('timeout'), retryMs: ms('retry') };
  return { clients, path, slowRead, ...withoutUndefined({ user, pattern, rate, ...times }), ...parseWrite(step) };
}

function parseWrite(step: RawClients): Pick<ApiLoadRequest, 'method' | 'body' | 'paddingKiB'> {
  const { method = 'GET', body, padding } = step;
  const takesBody = method !== 'GET' && method !== 'DELETE';
  if (takesBody && body === undefined) {
    throw new Error(`"body" is needed for the method ${method}`);
  }
  if (!takesBody && body !== undefined) {
    throw new Error('"body" needs the "method" POST, PUT or PATCH');
  }
  if (padding !== undefined && !JSON.stringify(body ?? {}).includes('$padding')) {
    throw new Error('"padding" is of no use without $padding in "body"');
  }
  if (method === 'GET') {
    return {};
  }
  if (step.slowRead !== undefined) {
    throw new Error(`"slowRead" is of no use for the method ${method}`);
  }
  return { method, ...withoutUndefined({ body, paddingKiB: padding }) };
}
