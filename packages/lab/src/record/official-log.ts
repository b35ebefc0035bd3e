// The JSON logs of upstream's programs: etcd's (`--logger=zap`) and Kubernetes' (`--logging-format=json`).
import type { TimelineEvent } from './event.ts';

export interface OfficialLine {
  /** A date in etcd's log, and milliseconds in Kubernetes'. */
  readonly ts?: unknown;
  readonly msg?: string;
  readonly [field: string]: unknown;
}

type Content = Pick<TimelineEvent, 'kind' | 'text' | 'details' | 'becomes'>;

const TEXT_MAX = 300;
const standardFields = new Set(['ts', 'msg', 'level', 'v', 'caller']);
/** Messages with which a controller or the scheduler announces what it does. They name no revisions, and so no cause. */
const decisions =
  /^(Node is \w+\. Adding it to the Taint queue|Updating ready status of pod|Deleting pod|Too (few|many) replicas|Successfully bound pod|Unable to schedule pod|Controller detected that (all|some) Nodes)/;

/** Changes of role get the texts that Wherry's daemons log, so that leader bars and checks read both alike. */
export function parseOfficialEvent(lane: string, entry: OfficialLine): TimelineEvent | undefined {
  const { ts, msg } = entry;
  const atMs = typeof ts === 'number' ? Math.floor(ts) : Date.parse(String(ts));
  if (Number.isNaN(atMs) || typeof msg !== 'string') {
    return undefined;
  }
  return { atMs, lane, ...(raftRole(msg) ?? leaseRole(msg, entry) ?? message(msg, entry)) };
}

function raftRole(msg: string): Content | undefined {
  const [, role, term] = /^\w+ became (follower|pre-candidate|candidate|leader) at term (\d+)$/.exec(msg) ?? [];
  if (role !== undefined) {
    const text = `${role.replace('pre-c', 'preC')} in term ${term}`;
    return role === 'leader'
      ? { kind: 'leader', text, details: [msg], becomes: 'leader' }
      : { kind: 'leader', text, details: [msg, 'leader: 0'] };
  }
  const [, self, leader, of] =
    /^raft\.node: (\w+) (?:elected leader|changed leader from \w+ to) (\w+) at term (\d+)$/.exec(msg) ?? [];
  if (self === leader) {
    return undefined;
  }
  return { kind: 'leader', text: `follower in term ${of}`, details: [msg, `leader: ${leader}`] };
}

function leaseRole(msg: string, { lock }: OfficialLine): Content | undefined {
  const acquired = /^successfully acquired lease ?(.*)/i.exec(msg);
  if (acquired !== null) {
    return { kind: 'leader', text: 'became leader', details: [`lease: ${acquired[1] || lock}`], becomes: 'leader' };
  }
  if (/^attempting to acquire leader lease/i.test(msg)) {
    return { kind: 'leader', text: 'waiting for the Lease' };
  }
  if (/^leaderelection lost/i.test(msg)) {
    return { kind: 'leader', text: 'leaderelection lost' };
  }
  return undefined;
}

function message(msg: string, entry: OfficialLine): Content {
  if (/^(received signal; shutting down|Requested to terminate)/.test(msg)) {
    return { kind: 'life', text: 'stopping', details: ['reason: SIGTERM'], becomes: 'stopping' };
  }
  if (msg.startsWith('starting an etcd server')) {
    return { kind: 'life', text: msg };
  }
  if (msg.startsWith('Serving securely')) {
    return { kind: 'life', text: msg, becomes: 'serving' };
  }
  const subject = nameOf(entry['pod'] ?? entry['replicaSet'] ?? entry['node']);
  const text = (subject === undefined ? msg : `${msg}: ${subject}`).slice(0, TEXT_MAX);
  const details = Object.entries(entry)
    .filter(([name]) => !standardFields.has(name))
    .map(([name, value]) => `${name}: ${nameOf(value) ?? JSON.stringify(value)}`.slice(0, TEXT_MAX));
  if (msg.startsWith('Successfully bound pod')) {
    details.push(`bind pods/${subject}`);
  }
  // Kubernetes leaves out the verbosity on errors.
  const isProblem = entry['level'] === undefined ? entry['v'] === undefined : entry['level'] !== 'info';
  return { kind: decisions.test(msg) ? 'plan' : isProblem ? 'problem' : 'other', text, details };
}

/** A string, or klog's reference to an object. */
function nameOf(value: unknown): string | undefined {
  if (typeof value === 'string') {
    return value;
  }
  const { namespace, name } = (value ?? {}) as { readonly namespace?: string; readonly name?: string };
  return namespace === undefined ? name : `${namespace}/${name}`;
}
