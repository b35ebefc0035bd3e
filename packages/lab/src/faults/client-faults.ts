// The faults that are aimed at one client of the API. They are injected into every API server.
import { dns1123LabelProblems, dns1123SubdomainProblems } from '@wherry/api';
import type { ClientEffect, ClientFault } from '@wherry/daemon';

/** The options of a `FaultRequest` that only these faults take. */
export interface ClientOptions {
  /** `resource[.group][/subresource]`. */
  readonly resource?: string;
  readonly verb?: string;
  readonly status?: number;
  /** Only this many requests are hit. */
  readonly times?: number;
  /** The number of writes that `cut-off` lets pass. */
  readonly after?: number;
  readonly expire?: boolean;
}

interface ClientRequest extends ClientOptions {
  readonly kind: string;
  readonly targets: readonly string[];
  readonly delayMs?: number;
}

/** The most that `times` and `after` can count. */
export const REQUESTS_MAX = 1_000_000;

const writeVerbs = ['create', 'update', 'patch', 'delete', 'deletecollection'];
const verbs = ['get', 'list', 'watch', ...writeVerbs];
/** The groups that Kubernetes itself gives to clients. */
const groupName = /^system:(masters|nodes|(un)?authenticated|(bootstrappers|serviceaccounts)(:.*)?)$/;
const SERVICE_UNAVAILABLE = 503;
const TIMEOUT = 504;

/** @returns undefined for any other kind of fault */
function effectOf({
  kind,
  delayMs = 0,
  status,
  times,
  after = 0,
  expire = false,
}: ClientRequest): ClientEffect | undefined {
  switch (kind) {
    case 'lag-watch':
      return { effect: 'lag-watch', delayMs };
    case 'stall-watch':
      return { effect: 'stall-watch', expire };
    case 'lose-response':
      return { effect: 'lose-response', status: status ?? TIMEOUT, times };
    case 'refuse-requests':
      return { effect: 'refuse', status: status ?? SERVICE_UNAVAILABLE, times };
    case 'delay-requests':
      return { effect: 'delay', delayMs };
    case 'cut-off':
      return { effect: 'cut-off', writes: after };
    default:
      return undefined;
  }
}

export const isClientFault = (request: ClientRequest): boolean => effectOf(request) !== undefined;

/** The verbs of the requests that this kind of fault can hit. */
export function verbsOf(kind: string): readonly string[] {
  if (kind === 'lag-watch' || kind === 'stall-watch') {
    return ['watch'];
  }
  return kind === 'lose-response' || kind === 'cut-off' ? writeVerbs : verbs;
}

/**
 * @returns one fault for each client of the target; none for any other kind of fault
 * @throws Error for a target or a verb that no request could match
 */
export function clientFaultsOf(request: ClientRequest): readonly ClientFault[] {
  const effect = effectOf(request);
  if (effect === undefined) {
    return [];
  }
  const {
    resource,
    verb,
    targets: [target = ''],
  } = request;
  const possible = verbsOf(request.kind);
  if (verb !== undefined && !possible.includes(verb)) {
    throw new Error(`The verb of a fault "${request.kind}" must be one of ${possible.join(', ')}, not "${verb}"`);
  }
  const clients = new Set(target.split(/ *, *(?=(?:user|agent|serviceaccount)\/)/));
  return [...clients].map((client) => ({ kind: 'client', ...readClient(client), resource, verb, ...effect }));
}

function readClient(target: string): Pick<ClientFault, 'user' | 'agent'> {
  const refusal = (reason: string) => new Error(`Cannot read ${JSON.stringify(target)}: ${reason}`);
  const [, kind, name = ''] = /^(user|agent|serviceaccount)\/(\P{Cc}+)$/u.exec(target) ?? [];
  if (kind === undefined) {
    throw refusal('want user/NAME, serviceaccount/NAMESPACE/NAME or agent/TEXT');
  }
  // The commas of "KHTML, like Gecko" and "CN=jane,O=staff" are part of the name.
  if (/,(?! |\w+=)/.test(name)) {
    throw refusal('give each client of a list its kind, as in agent/a,user/b');
  }
  if (name.includes('*')) {
    throw refusal('there are no wildcards, but agent/TEXT matches any part of a User-Agent');
  }
  if (kind === 'agent') {
    return { agent: name };
  }
  if (kind === 'user') {
    if (groupName.test(name)) {
      throw refusal('that is a group, and a fault needs a user');
    }
    if (name.startsWith('kubernetes-admin@wherry-')) {
      throw refusal('that is an entry of a kubeconfig, whose user is kubernetes-admin');
    }
    return { user: name };
  }
  const [, namespace = '', account = ''] = /^([^/]+)\/([^/]+)$/.exec(name) ?? [];
  if (dns1123LabelProblems(namespace).length > 0 || dns1123SubdomainProblems(account).length > 0) {
    throw refusal('want serviceaccount/NAMESPACE/NAME, with names that are valid in Kubernetes');
  }
  return { user: `system:serviceaccount:${namespace}:${account}` };
}
