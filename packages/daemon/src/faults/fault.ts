import { isObject } from '@wherry/formats';
/** What a link fault does to the traffic between this process and a peer. */
export type LinkEffect =
  /** A partition: connections stay open, but nothing arrives and no error is reported. */
  | { readonly effect: 'cut' }
  | { readonly effect: 'delay'; readonly delayMs: number; readonly jitterMs: number }
  /** Packet loss. TCP retransmits, so it appears as delay; `../tcp` has the model. */
  | { readonly effect: 'drop'; readonly percent: number };

export type Direction = 'in' | 'out';

/** What a client fault does to the requests that it matches. */
export type ClientEffect =
  | { readonly effect: 'lag-watch'; readonly delayMs: number }
  /** With `expire`, the watch gets 410 when the fault ends, and never the events that were held. */
  | { readonly effect: 'stall-watch'; readonly expire: boolean }
  | { readonly effect: 'delay'; readonly delayMs: number }
  /**
   * Both effects answer with `status`, but `lose-response` serves the write first. With `times` they hit only the first
   * requests.
   */
  | { readonly effect: 'refuse' | 'lose-response'; readonly status: number; readonly times?: number | undefined }
  /** After this many matching writes, every request of the client is refused and its watches stall. */
  | { readonly effect: 'cut-off'; readonly writes: number };

/** A fault of the API server that only one client sees. It has a `user` or an `agent`. */
export type ClientFault = ClientEffect & {
  readonly kind: 'client';
  readonly user?: string | undefined;
  /** A part of the User-Agent header. */
  readonly agent?: string | undefined;
  /** `resource[.group][/subresource]`. */
  readonly resource?: string | undefined;
  readonly verb?: string | undefined;
};

/** A fault injected into a running daemon. */
export type Fault =
  | ({
      readonly kind: 'link';
      /** The `host:port` or Unix socket path of peers that this daemon connects to. */
      readonly peers: readonly string[];
      readonly directions: readonly Direction[];
    } & LinkEffect)
  /** `skewMs` offsets the wall clock. A `rate` of 2 makes time pass twice as fast. */
  | { readonly kind: 'clock'; readonly skewMs: number; readonly rate: number }
  | { readonly kind: 'disk'; readonly effect: 'slow'; readonly delayMs: number }
  /**
   * `full`: creating files fails with ENOSPC. `fsync`: each sync fails. `torn`: the process dies halfway through
   * a write. `corrupt`: one bit of the last write flips, which the next start detects.
   */
  | { readonly kind: 'disk'; readonly effect: 'full' | 'fsync' | 'torn' | 'corrupt' }
  /** The API server's watch cache, and so every watch, lags the store by `lagMs`. */
  | { readonly kind: 'cache'; readonly lagMs: number }
  /** The API server ends all watches, including new ones. */
  | { readonly kind: 'watch'; readonly effect: 'drop' }
  /** Whenever the API server stores the object (`resource/namespace/name`), this field is overwritten with `value`. */
  | { readonly kind: 'field'; readonly object: string; readonly path: readonly string[]; readonly value: unknown }
  /** These hollow nodes, by their numbers, reach no API server. */
  | { readonly kind: 'nodes'; readonly numbers: readonly number[] }
  | ClientFault;

export type FaultKind = Fault['kind'];

/** An active fault. */
export interface ActiveFault {
  readonly id: string;
  readonly fault: Fault;
  /** Who injected the fault, for display. */
  readonly owner: string;
  readonly endsInMs: number;
  /** How many requests, watches, messages or disk operations it has affected. Absent for a clock. */
  readonly hits?: number;
}

/** The longest that a fault lasts without renewal. */
export const FAULT_MS_MAX = 3_600_000;
const PEERS_MAX = 100;
const REQUESTS_MAX = 1_000_000;

/** @throws Error that describes the invalid field */
export function parseFault(input: unknown): Fault {
  if (!isObject(input)) {
    throw new Error('A fault is an object');
  }
  switch (input['kind']) {
    case 'link':
      return {
        kind: 'link',
        peers: parsePeers(input['peers']),
        directions: parseDirections(input),
        ...parseLinkEffect(input),
      };
    case 'clock':
      return {
        kind: 'clock',
        skewMs: readNumber(input, 'skewMs', -1e12, 1e12, 0),
        rate: readNumber(input, 'rate', 0.01, 100, 1),
      };
    case 'disk': {
      const effect = readChoice(input, 'effect', ['slow', 'full', 'fsync', 'torn', 'corrupt']);
      if (effect !== 'slow') {
        return { kind: 'disk', effect };
      }
      return { kind: 'disk', effect, delayMs: readNumber(input, 'delayMs', 0, 600_000) };
    }
    case 'cache':
      return { kind: 'cache', lagMs: readNumber(input, 'lagMs', 0, 600_000) };
    case 'watch':
      return { kind: 'watch', effect: readChoice(input, 'effect', ['drop']) };
    case 'field': {
      const { object, path, value } = input;
      if (!isText(object) || !Array.isArray(path) || path.length === 0 || !path.every(isText) || value === undefined) {
        throw new Error('A fault of a field needs "object", "path" (its parts) and "value"');
      }
      return { kind: 'field', object, path, value };
    }
    case 'nodes': {
      const { numbers } = input;
      if (!Array.isArray(numbers) || numbers.length === 0 || !numbers.every(Number.isInteger)) {
        throw new Error('A fault of nodes needs their "numbers"');
      }
      return { kind: 'nodes', numbers };
    }
    case 'client':
      return parseClientFault(input);
    default:
      throw new Error(
        `A fault's kind must be link, clock, disk, cache, watch, field, nodes or client, not ${text(input['kind'])}`,
      );
  }
}

function parseClientFault(input: Input): ClientFault {
  const user = readOptionalText(input, 'user');
  const agent = readOptionalText(input, 'agent');
  if ((user === undefined) === (agent === undefined)) {
    throw new Error('A fault of a client needs "user" or "agent"');
  }
  const resource = readOptionalText(input, 'resource');
  const verb = readOptionalText(input, 'verb');
  return { kind: 'client', user, agent, resource, verb, ...parseClientEffect(input) };
}

function parseClientEffect(input: Input): ClientEffect {
  const effect = readChoice(input, 'effect', [
    'lag-watch',
    'stall-watch',
    'delay',
    'refuse',
    'lose-response',
    'cut-off',
  ]);
  switch (effect) {
    case 'lag-watch':
    case 'delay':
      return { effect, delayMs: readNumber(input, 'delayMs', 0, FAULT_MS_MAX) };
    case 'stall-watch':
      return { effect, expire: input['expire'] === true };
    case 'cut-off':
      return { effect, writes: readNumber(input, 'writes', 0, REQUESTS_MAX) };
    case 'refuse':
    case 'lose-response': {
      const times = input['times'] === undefined ? undefined : readNumber(input, 'times', 1, REQUESTS_MAX);
      return { effect, status: readNumber(input, 'status', 400, 599), times };
    }
  }
}

function parseLinkEffect(input: Input): LinkEffect {
  const effect = readChoice(input, 'effect', ['cut', 'delay', 'drop']);
  if (effect === 'cut') {
    return { effect };
  }
  if (effect === 'drop') {
    return { effect, percent: readNumber(input, 'percent', 0, 100) };
  }
  return {
    effect,
    delayMs: readNumber(input, 'delayMs', 0, 600_000),
    jitterMs: readNumber(input, 'jitterMs', 0, 600_000, 0),
  };
}

function parsePeers(value: unknown): readonly string[] {
  if (!Array.isArray(value) || value.length === 0 || value.length > PEERS_MAX || !value.every(isText)) {
    throw new Error(`"peers" must be 1 to ${PEERS_MAX} addresses (host:port, or a Unix socket's path)`);
  }
  return value;
}

function parseDirections(input: Input): readonly Direction[] {
  const { directions = ['in', 'out'] } = input;
  const isDirection = (each: unknown): each is Direction => each === 'in' || each === 'out';
  if (!Array.isArray(directions) || directions.length === 0 || !directions.every(isDirection)) {
    throw new Error('"directions" must hold "in", "out" or both');
  }
  return directions;
}

type Input = Readonly<Record<string, unknown>>;

function readNumber(input: Input, name: string, min: number, max: number, fallback?: number): number {
  const value = input[name] ?? fallback;
  if (typeof value === 'number' && value >= min && value <= max) {
    return value;
  }
  throw new Error(`"${name}" must be a number from ${min} to ${max}, not ${text(value)}`);
}

function readOptionalText(input: Input, name: string): string | undefined {
  const value = input[name];
  if (value === undefined || isText(value)) {
    return value;
  }
  throw new Error(`"${name}" must be a text, not ${text(value)}`);
}

function readChoice<const T extends string>(input: Input, name: string, values: readonly T[]): T {
  const found = values.find((each) => each === input[name]);
  if (found === undefined) {
    throw new Error(`"${name}" must be one of ${values.join(', ')}, not ${text(input[name])}`);
  }
  return found;
}

const isText = (value: unknown): value is string => typeof value === 'string' && value !== '';
const text = (value: unknown): string => JSON.stringify(value) ?? 'nothing';
