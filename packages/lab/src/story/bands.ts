import { isLimit } from '../faults/limits.ts';
import type { Outage } from '../run/result.ts';

/** An outage as one lane shows it. */
export interface Band {
  readonly lane: string;
  readonly label: string;
  /** The end of a network fault that the lane is on. */
  readonly side?: 'A' | 'B';
  /** A limit of CPU or memory is the daemon's size, and no outage. */
  readonly isLimit?: true;
  readonly fromMs: number;
  readonly toMs: number;
}

const NAMED_MAX = 4;
const states: Readonly<Record<string, string>> = {
  kill: 'killed',
  down: 'not running',
  pause: 'frozen',
  'change-address': 'killed, to return at a new address',
  'kill-node': 'killed with its node',
  'power-loss': 'without power',
  'disconnect-node': 'disconnected with its node',
};

export const listed = (names: readonly string[]): string =>
  names.length <= NAMED_MAX ? names.join(', ') : `${names.slice(0, 2).join(', ')} and ${names.length - 2} more`;

export function bandsOf(outage: Outage): readonly Band[] {
  const { what, kind, members, sides, oneWay, fromMs, toMs } = outage;
  if (isLimit(kind)) {
    return members.map((lane) => ({ lane, label: what, isLimit: true, fromMs, toMs }));
  }
  if (sides === undefined) {
    return members.map((lane) => ({ lane, label: states[kind] ?? what, fromMs, toMs }));
  }
  const [first, second] = sides;
  const effect = (verb: string) => (kind === 'partition' ? `cannot ${verb}` : `${kind} on the link with`);
  const [sends, receives] = oneWay ? [effect('send to'), effect('hear')] : [effect('reach'), effect('reach')];
  return [
    ...first.map((lane) => ({ lane, label: `side A: ${sends} ${listed(second)}`, side: 'A' as const, fromMs, toMs })),
    ...second.map((lane) => ({
      lane,
      label: `side B: ${receives} ${listed(first)}`,
      side: 'B' as const,
      fromMs,
      toMs,
    })),
  ];
}

/** The fault in a sentence, with the daemons that it hit. */
export function describeOutage({ what, kind, members, sides, oneWay }: Outage): string {
  if (members.length === 0 && sides === undefined) {
    return `Fault “${what}” begins.`;
  }
  if (kind === 'kill-node' || kind === 'disconnect-node') {
    const state = kind === 'disconnect-node' ? 'is disconnected from the network' : 'loses power';
    return `${what.slice(what.indexOf(' ') + 1)} ${state}, and with it ${listed(members)}.`;
  }
  if (sides === undefined) {
    const state = states[kind];
    if (kind === 'down') {
      return `${listed(members)} is not running.`;
    }
    if (state === undefined) {
      return `Fault “${what}” begins on ${listed(members)}.`;
    }
    const isOne = members.length === 1;
    return `${listed(members)} ${isOne ? `is ${state}` : `are ${state.replace('its', 'their')}`} (${what}).`;
  }
  const [first, second] = sides.map(listed);
  if (kind !== 'partition') {
    return `Fault “${what}” begins between ${first} and ${second}.`;
  }
  return oneWay
    ? `A one-way partition stops all traffic from ${first} to ${second}.`
    : `A partition separates ${first} from ${second}.`;
}

/** A daemon that was down without a fault may have exited by itself. */
export function describeEnd({ what, kind, members }: Outage, lasted: string): string {
  return kind === 'down'
    ? `${listed(members)} runs again, after ${lasted}.`
    : `The fault “${what}” ends, having lasted ${lasted}.`;
}
