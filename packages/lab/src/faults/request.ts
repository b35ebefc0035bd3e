import type { Capability } from '../members/capabilities.ts';
import { type ClientOptions, clientFaultsOf } from './client-faults.ts';
import { readMemory } from './limits.ts';

/** A fault as given to `wherry fault add`, or in a step of an experiment. */
export interface FaultRequest extends ClientOptions {
  readonly kind: FaultName;
  /** Names of daemons, kinds, nodes or leaders (see `select`), a pod (see `targetedPod`), or a client of the API. */
  readonly targets: readonly string[];
  readonly forMs: number;
  readonly delayMs?: number;
  readonly jitterMs?: number;
  readonly percent?: number;
  readonly skewMs?: number;
  readonly rate?: number;
  /** `resource/namespace/name:path.to.field=value`. */
  readonly field?: string;
  /** Makes a network fault affect only the traffic from the first target to the second. */
  readonly oneWay?: boolean;
  /** `400Mi`, or `+100Mi` for that much more than the daemon uses. */
  readonly memory?: string;
}

export type FaultOption =
  'delayMs' | 'jitterMs' | 'percent' | 'skewMs' | 'rate' | 'oneWay' | 'field' | 'memory' | keyof ClientOptions;

interface FaultDescription {
  readonly what: string;
  /** Network faults have two targets; the second may be `docker`. */
  readonly targets: 1 | 2;
  /** The options that it must have, and those that it may have. */
  readonly requires?: readonly FaultOption[];
  readonly takes?: readonly FaultOption[];
  /** What a cluster must be able to do for it, if its targets are daemons or nodes. */
  readonly needs: Capability;
  /** What the fault's hits count, in the singular. */
  readonly hits: string;
  /** The fault does its harm at once, so an experiment may give it no duration. */
  readonly isInstant?: true;
}

/** Every fault, in the order of `wherry fault kinds`. */
export const faultNames = {
  kill: {
    what: 'kills a daemon or the Docker engine, and restarts it when the fault ends',
    targets: 1,
    needs: 'daemons',
    hits: 'daemon',
    isInstant: true,
  },
  'change-address': {
    what: 'kills a store member, and restarts it at a new address when the fault ends',
    targets: 1,
    needs: 'addresses',
    hits: 'daemon',
    isInstant: true,
  },
  pause: {
    what: 'freezes a daemon or a pod; its connections stay open',
    targets: 1,
    needs: 'daemons',
    hits: 'daemon',
  },
  'kill-node': {
    what: "kills a node's kubelet, proxy and containers, like a power failure",
    targets: 1,
    needs: 'nodes',
    hits: 'node',
    isInstant: true,
  },
  'power-loss': {
    what: "in a simulation: switches off a daemon's machine, so its peers hear nothing and unsynced data is lost",
    targets: 1,
    needs: 'power',
    hits: 'machine',
    isInstant: true,
  },
  'disconnect-node': {
    what: 'disconnects a node or a pod from the network; its containers keep running',
    targets: 1,
    needs: 'nodes',
    hits: 'node',
  },
  partition: {
    what: 'silently drops all traffic between daemons',
    targets: 2,
    takes: ['oneWay'],
    needs: 'links',
    hits: 'packet',
  },
  delay: {
    what: 'delays traffic between daemons',
    targets: 2,
    requires: ['delayMs'],
    takes: ['jitterMs', 'oneWay'],
    needs: 'hooks',
    hits: 'message',
  },
  'packet-loss': {
    what: 'drops some packets between daemons, which TCP retransmits',
    targets: 2,
    requires: ['percent'],
    takes: ['oneWay'],
    needs: 'links',
    hits: 'packet',
  },
  'slow-cpu': {
    what: "limits each of a pod's containers to a percentage of one core",
    targets: 1,
    requires: ['percent'],
    needs: 'pod-cpu',
    hits: 'pod',
  },
  'limit-cpu': {
    what: 'limits a daemon to a percentage of one core',
    targets: 1,
    requires: ['percent'],
    needs: 'limits',
    hits: 'daemon',
  },
  'limit-memory': {
    what: "limits a daemon's memory; one that needs more is killed, and restarted after a back-off",
    targets: 1,
    requires: ['memory'],
    needs: 'limits',
    hits: 'daemon',
  },
  'slow-disk': {
    what: "delays each fsync on a store member's disk",
    targets: 1,
    requires: ['delayMs'],
    needs: 'hooks',
    hits: 'sync',
  },
  'full-disk': {
    what: "leaves no space for new files on a store member's disk",
    targets: 1,
    needs: 'hooks',
    hits: 'disk operation',
  },
  'failing-disk': {
    what: "fails each fsync on a store member's disk; the member exits",
    targets: 1,
    needs: 'hooks',
    hits: 'sync',
  },
  'torn-write': {
    what: 'kills a store member in the middle of each write',
    targets: 1,
    needs: 'hooks',
    hits: 'write',
  },
  'corrupt-disk': {
    what: 'flips a bit in the latest write of a store member; the next start detects it',
    targets: 1,
    needs: 'hooks',
    hits: 'write',
    isInstant: true,
  },
  clock: {
    what: "skews a daemon's clock, or changes its rate",
    targets: 1,
    takes: ['skewMs', 'rate'],
    needs: 'hooks',
    hits: 'process',
  },
  'stale-cache': {
    what: 'makes the watch cache of an API server lag behind the store',
    targets: 1,
    requires: ['delayMs'],
    needs: 'hooks',
    hits: 'cache update',
  },
  'drop-watches': {
    what: 'closes all watches on an API server',
    targets: 1,
    needs: 'hooks',
    hits: 'watch',
    isInstant: true,
  },
  'corrupt-field': {
    what: 'overrides one field of an object on every write to the store',
    targets: 1,
    requires: ['field'],
    needs: 'hooks',
    hits: 'write',
  },
  'lag-watch': {
    what: "delays the events of one client's watches",
    targets: 1,
    requires: ['delayMs'],
    takes: ['resource'],
    needs: 'hooks',
    hits: 'watch',
  },
  'stall-watch': {
    what: "holds the events of one client's watches until the fault ends",
    targets: 1,
    takes: ['resource', 'expire'],
    needs: 'hooks',
    hits: 'watch',
  },
  'lose-response': {
    what: "commits one client's writes, and answers them with a timeout",
    targets: 1,
    takes: ['resource', 'verb', 'status', 'times'],
    needs: 'hooks',
    hits: 'write',
  },
  'refuse-requests': {
    what: "answers one client's requests with an error",
    targets: 1,
    takes: ['resource', 'verb', 'status', 'times'],
    needs: 'hooks',
    hits: 'request',
  },
  'delay-requests': {
    what: "makes one client's requests wait before they are served",
    targets: 1,
    requires: ['delayMs'],
    takes: ['resource', 'verb'],
    needs: 'hooks',
    hits: 'request',
  },
  'cut-off': {
    what: 'refuses all requests of one client after its nth write, and stalls its watches',
    targets: 1,
    takes: ['after', 'resource', 'verb'],
    needs: 'hooks',
    hits: 'request',
  },
} as const satisfies Readonly<Record<string, FaultDescription>>;

export type FaultName = keyof typeof faultNames;

export const isFaultName = (text: string): text is FaultName => Object.hasOwn(faultNames, text);

export const allFaultNames: readonly string[] = Object.keys(faultNames);

/** The rows of `wherry fault kinds`. */
export const describeFaultKinds = (): readonly (readonly [kind: string, what: string])[] =>
  Object.entries(faultNames).map(([kind, { what }]) => [kind, what]);

/** What a cluster must be able to do to make this fault on these targets. */
export function needOfFault({ kind, targets }: Pick<FaultRequest, 'kind' | 'targets'>): Capability {
  const [first = '', second] = targets;
  if (kind === 'kill' && first === 'docker') {
    return 'engine';
  }
  if (second === 'docker') {
    return kind === 'partition' ? 'engine-link' : 'hooks';
  }
  return kind !== 'slow-cpu' && first.startsWith('pods/') ? 'pods' : faultNames[kind].needs;
}

const podFaults: readonly FaultName[] = ['pause', 'disconnect-node', 'slow-cpu'];

/** The pod of a target such as `pods/default/web`, or in an experiment `pods/default/{{pod}}`; undefined for any other target. */
export function targetedPod({ targets: [target = ''] }: FaultRequest): { namespace: string; name: string } | undefined {
  const [, namespace, name] = /^pods\/([a-z\d-]+)\/([a-z\d][a-z\d.-]*|\{\{[a-z]+\}\})$/.exec(target) ?? [];
  return namespace === undefined || name === undefined ? undefined : { namespace, name };
}

/**
 * Parses the value of `--field`.
 * @throws Error that shows the expected format
 */
export function readField(text: string): {
  readonly object: string;
  readonly path: readonly string[];
  readonly value: unknown;
} {
  const [, object = '', path = '', value = ''] = /^([^:]+\/[^:]+):([^=]+)=(.*)$/.exec(text) ?? [];
  if (object === '' || path.split('.').includes('')) {
    throw new Error(`Cannot read "${text}": want deployments/default/web:spec.replicas=9`);
  }
  return { object, path: path.split('.'), value: parseValue(value) };
}

/** Parses JSON; anything else is taken as a string. */
function parseValue(value: string): unknown {
  try {
    return JSON.parse(value);
  } catch {
    return value;
  }
}

/** The end of a message: the faults that have just the options which were given, if there are any. */
function fittingFaults(request: FaultRequest): string {
  const given = (Object.keys(optionNames) as FaultOption[]).filter((name) => request[name] !== undefined);
  const fitting = Object.entries<FaultDescription>(faultNames).flatMap(([kind, { requires = [], takes = [] }]) => {
    const takesAll = given.every((name) => requires.includes(name) || takes.includes(name));
    return takesAll && requires.every((name) => given.includes(name)) ? kind : [];
  });
  return fitting.length === 0 ? '' : `. Those options fit ${fitting.join(', ')}`;
}

/**
 * @param spell turns a flag into the option's name in messages
 * @throws Error when a target or option is missing, or does not apply to the fault
 */
export function checkRequest(request: FaultRequest, spell = (flag: string) => flag): void {
  const fault = request.kind;
  const description: FaultDescription = faultNames[request.kind];
  const count = request.targets.length;
  if (count !== description.targets) {
    const wanted = description.targets === 1 ? 'one target' : 'two targets, from and to';
    throw new Error(`A fault "${fault}" needs ${wanted}, not ${count}`);
  }
  const allowed = [...(description.requires ?? []), ...(description.takes ?? [])];
  const missing = (description.requires ?? []).filter((name) => request[name] === undefined);
  const surplus = (Object.keys(optionNames) as FaultOption[]).filter(
    (name) => request[name] !== undefined && !allowed.includes(name),
  );
  if (missing.length + surplus.length > 0) {
    const clauses = [
      ...missing.map((name) => `needs ${spell(optionNames[name])}`),
      ...surplus.map((name) => `takes no ${spell(optionNames[name])}`),
    ];
    throw new Error(
      `A fault "${fault}" ${clauses.join(', and ')}${surplus.length === 0 ? '' : fittingFaults(request)}`,
    );
  }
  const needed = missingAmount(request, spell);
  if (needed !== undefined) {
    throw new Error(`A fault "${fault}" needs ${needed}`);
  }
  if (clientFaultsOf(request).length > 0) {
    return;
  }
  const hasPod = request.targets.some((target) => /(^|,)pods?\//.test(target));
  if (hasPod && !podFaults.includes(request.kind)) {
    throw new Error(`A fault "${fault}" cannot be made on a pod: only ${podFaults.join(', ')} can`);
  }
  if ((hasPod || request.kind === 'slow-cpu') && targetedPod(request) === undefined) {
    throw new Error(`Cannot read "${request.targets[0]}": want one pod, such as pods/default/web`);
  }
  if (request.memory !== undefined) {
    readMemory(request.memory);
  }
  if (request.field !== undefined) {
    readField(request.field);
  }
}

/** @returns what the fault needs in order to have an effect; undefined if it has that */
function missingAmount(request: FaultRequest, spell: (flag: string) => string): string | undefined {
  const { kind, forMs, delayMs, jitterMs = 0, percent = 0, skewMs = 0, rate = 1 } = request;
  const { isInstant }: FaultDescription = faultNames[kind];
  if (forMs <= 0 && !isInstant && request.expire !== true) {
    return `a ${spell('--for')} of more than 0`;
  }
  if (jitterMs < 0) {
    return `a ${spell('--jitter')} of at least 0`;
  }
  if (delayMs !== undefined && (delayMs < 0 || delayMs + jitterMs === 0)) {
    return `a ${spell('--delay')} of more than 0`;
  }
  if (kind === 'packet-loss' && percent === 0) {
    return `a ${spell('--percent')} of more than 0`;
  }
  if ((kind === 'slow-cpu' || kind === 'limit-cpu') && percent < 1) {
    return `a ${spell('--percent')} of at least 1`;
  }
  if (kind === 'clock' && skewMs === 0 && rate === 1) {
    return `${spell('--skew')} or ${spell('--rate')}, with a value that changes the clock`;
  }
  return undefined;
}

const optionNames: Readonly<Record<FaultOption, string>> = {
  delayMs: '--delay',
  jitterMs: '--jitter',
  percent: '--percent',
  skewMs: '--skew',
  rate: '--rate',
  oneWay: '--one-way',
  field: '--field',
  memory: '--memory',
  resource: '--resource',
  verb: '--verb',
  status: '--status',
  times: '--times',
  after: '--after',
  expire: '--expire',
};
