/** What can be asked for: `wherry fault add <kind> …`, and a step of an experiment. */
export interface FaultRequest {
  readonly kind: FaultName;
  /** Names of daemons, kinds, nodes or leaders, see `select`. */
  readonly targets: readonly string[];
  readonly forMs: number;
  readonly delayMs?: number;
  readonly jitterMs?: number;
  readonly percent?: number;
  readonly skewMs?: number;
  readonly rate?: number;
  /** `resource/namespace/name:path.to.field=value`. */
  readonly field?: string;
  /** Of links: only what the first says to the second. */
  readonly oneWay?: boolean;
}

export type FaultOption = 'delayMs' | 'jitterMs' | 'percent' | 'skewMs' | 'rate' | 'oneWay' | 'field';

interface Described {
  readonly what: string;
  /** Two for links, where the second may be `docker`. */
  readonly targets: 1 | 2;
  readonly needs?: readonly FaultOption[];
  readonly takes?: readonly FaultOption[];
}

/** Every fault, in the order of `wherry fault kinds`. */
export const faultNames = {
  kill: { what: 'a daemon or the Docker engine dies, and is started again at the end', targets: 1 },
  move: { what: 'a member of the store dies, and comes back at another address at the end', targets: 1 },
  pause: { what: 'a daemon stands still, with its connections open', targets: 1 },
  'kill-node': { what: 'a node loses its power: kubelet, proxy and all containers', targets: 1 },
  unplug: { what: "a node's network cable is pulled; its containers run on", targets: 1 },
  cut: { what: 'nothing gets from one daemon to another, and nobody is told', targets: 2, takes: ['oneWay'] },
  delay: {
    what: 'what daemons say to each other takes longer',
    targets: 2,
    needs: ['delayMs'],
    takes: ['jitterMs', 'oneWay'],
  },
  drop: { what: 'packets between daemons are lost, and sent again', targets: 2, needs: ['percent'], takes: ['oneWay'] },
  'slow-disk': { what: "a store's disk takes longer for each write that must last", targets: 1, needs: ['delayMs'] },
  'full-disk': { what: "a store's disk has no room for new files", targets: 1 },
  'failing-disk': { what: "a store's disk fails to make a write last, once: the member ends", targets: 1 },
  'torn-write': { what: 'a store dies in the middle of a write', targets: 1 },
  'corrupt-disk': { what: 'a bit changes in what a store wrote last; the next start finds it', targets: 1 },
  clock: { what: "a daemon's clock is wrong, or runs at another rate", targets: 1, takes: ['skewMs', 'rate'] },
  'stale-cache': { what: 'an API server hears late of what is written', targets: 1, needs: ['delayMs'] },
  'drop-watches': { what: 'an API server ends all watches', targets: 1 },
  'corrupt-field': {
    what: 'one field of an object is wrong in the store, whatever is written',
    targets: 1,
    needs: ['field'],
  },
} as const satisfies Readonly<Record<string, Described>>;

export type FaultName = keyof typeof faultNames;

export const isFaultName = (text: string): text is FaultName => Object.hasOwn(faultNames, text);

/** Parts of `--field`. @throws Error that shows how it is written */
export function readField(text: string): {
  readonly object: string;
  readonly path: readonly string[];
  readonly value: unknown;
} {
  const [, object = '', path = '', value = ''] = /^([^:]+\/[^:]+):([^=]+)=(.*)$/.exec(text) ?? [];
  if (object === '') throw new Error(`Cannot read "${text}": want deployments/default/web:spec.replicas=9`);
  return { object, path: path.split('.'), value: parsed(value) };
}

/** What is no JSON is a text. */
function parsed(value: string): unknown {
  try {
    return JSON.parse(value);
  } catch {
    return value;
  }
}

/** @throws Error that says what is missing or too much */
export function checkRequest(request: FaultRequest): void {
  const described: Described = faultNames[request.kind];
  const count = request.targets.length;
  if (count !== described.targets) {
    const wanted = described.targets === 1 ? 'one target' : 'two targets, from and to';
    throw new Error(`A fault "${request.kind}" needs ${wanted}, not ${count}`);
  }
  const allowed = [...(described.needs ?? []), ...(described.takes ?? [])];
  for (const name of described.needs ?? []) {
    if (request[name] === undefined) throw new Error(`A fault "${request.kind}" needs ${optionNames[name]}`);
  }
  for (const name of Object.keys(optionNames) as FaultOption[]) {
    if (request[name] !== undefined && !allowed.includes(name)) {
      throw new Error(`A fault "${request.kind}" takes no ${optionNames[name]}`);
    }
  }
  if (request.field !== undefined) readField(request.field);
  if (request.kind === 'clock' && request.skewMs === undefined && request.rate === undefined) {
    throw new Error('A fault "clock" needs --skew or --rate');
  }
}

const optionNames: Readonly<Record<FaultOption, string>> = {
  delayMs: '--delay',
  jitterMs: '--jitter',
  percent: '--percent',
  skewMs: '--skew',
  rate: '--rate',
  oneWay: '--one-way',
  field: '--field',
};
