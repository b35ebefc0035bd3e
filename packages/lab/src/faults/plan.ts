import type { Fault } from '@wherry/daemon';
import type { Member } from '../cluster.ts';
import type { PacketLoss } from './packet-loss.ts';
import { checkRequest, type FaultRequest, readField } from './request.ts';
import { running, select } from './select.ts';

/** One thing to do, and how it is undone. Written to a file before it is done, so that a crash leaves no fault behind. */
export type FaultStep =
  | { readonly act: 'kill' | 'pause' | 'move' | 'killEngine'; readonly member: string }
  | { readonly act: 'killNode' | 'unplug'; readonly node: string }
  | { readonly act: 'lose'; readonly member: string; readonly loss: PacketLoss }
  | { readonly act: 'inject'; readonly member: string; readonly fault: Fault };

/** Of the Docker engine, which can be killed, or be the far end of a kubelet's link. */
const DOCKER = 'docker';

/** What has to be done for a fault to be there. @throws Error when the cluster has no such thing */
export function planFault(
  request: FaultRequest,
  members: readonly Member[],
  engineSocket: string,
): readonly FaultStep[] {
  checkRequest(request);
  if (killsEngine(request)) return [{ act: 'killEngine', member: DOCKER }];
  const [first = '', second = ''] = request.targets;
  const { delayMs = 0 } = request;
  switch (request.kind) {
    case 'kill':
    case 'pause': {
      const act = request.kind;
      return running(members, first).map(({ name }) => ({ act, member: name }));
    }
    case 'move': {
      const found = running(members, first);
      if (found.some(({ kind }) => kind !== 'store')) throw new Error(`"${first}" is no member of the store`);
      return found.map(({ name }) => ({ act: 'move', member: name }));
    }
    case 'kill-node':
    case 'unplug': {
      const nodes = new Set(select(members, first).map((member) => member.node));
      if (nodes.has(undefined)) throw new Error(`"${first}" is no node`);
      return [...nodes].map((node = '') => ({ act: request.kind === 'unplug' ? 'unplug' : 'killNode', node }));
    }
    case 'cut':
    case 'delay':
    case 'drop':
      if (second === DOCKER)
        return injected(members, first, {
          kind: 'link',
          peers: [engineSocket],
          directions: ['in', 'out'],
          ...effectOf(request),
        });
      return links(request, members, first, second);
    case 'slow-disk':
      return injected(members, first, { kind: 'disk', effect: 'slow', delayMs });
    case 'full-disk':
      return injected(members, first, { kind: 'disk', effect: 'full' });
    case 'failing-disk':
      return injected(members, first, { kind: 'disk', effect: 'fsync' });
    case 'torn-write':
      return injected(members, first, { kind: 'disk', effect: 'torn' });
    case 'corrupt-disk':
      return injected(members, first, { kind: 'disk', effect: 'corrupt' });
    case 'clock':
      return injected(members, first, { kind: 'clock', skewMs: request.skewMs ?? 0, rate: request.rate ?? 1 });
    case 'stale-cache':
      return injected(members, first, { kind: 'cache', lagMs: delayMs });
    case 'drop-watches':
      return injected(members, first, { kind: 'watch', effect: 'drop' });
    case 'corrupt-field':
      return injected(members, first, { kind: 'field', ...readField(request.field ?? '') });
  }
}

export const killsEngine = ({ kind, targets }: FaultRequest): boolean => kind === 'kill' && targets[0] === DOCKER;

const injected = (members: readonly Member[], target: string, fault: Fault): readonly FaultStep[] =>
  running(members, target).map(({ name }) => ({ act: 'inject', member: name, fault }));

/**
 * A link is two directions, and each of them passes on connections that either end has opened: what A says to B leaves on
 * those of A, and comes in on those of B.
 */
function links(request: FaultRequest, members: readonly Member[], from: string, to: string): readonly FaultStep[] {
  const senders = running(members, from);
  const receivers = select(members, to).filter((member) => !senders.includes(member));
  if (receivers.length === 0) throw new Error(`There is nobody in "${to}" beside "${from}"`);
  const side = (ends: readonly Member[], others: readonly Member[], one: 'in' | 'out'): readonly FaultStep[] => {
    const peers = others.flatMap(({ addresses }) => addresses);
    const directions = request.oneWay === true ? [one] : (['in', 'out'] as const);
    const fault: Fault = { kind: 'link', peers, directions, ...effectOf(request) };
    return ends.filter(({ state }) => state === 'running').map(({ name }) => ({ act: 'inject', member: name, fault }));
  };
  return [...side(senders, receivers, 'out'), ...side(receivers, senders, 'in')];
}

function effectOf({ kind, delayMs = 0, jitterMs = 0, percent = 0 }: FaultRequest) {
  if (kind === 'delay') return { effect: 'delay', delayMs, jitterMs } as const;
  return kind === 'drop' ? ({ effect: 'drop', percent } as const) : ({ effect: 'cut' } as const);
}
