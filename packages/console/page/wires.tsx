import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { DaemonView, View } from '../src/view/view.ts';

/** A daemon's line is active for this long after it has carried out a plan. */
const ACTIVE_MS = 2_500;
/** Bytes a second that are more than a pod's probes. */
const ACTIVE_BYTES = 1_000;

/** A line between two elements of the map, by their `data-id`. */
interface Wire {
  readonly from: string;
  readonly to: string;
  readonly look: 'idle' | 'active' | 'down' | 'cut' | 'slow';
}

/** Who talks to whom, which of them are busy, and the links that faults have broken. */
function wiresOf(view: View): readonly Wire[] {
  const { daemons, faults, map, podTraffic, probe, stale, activity, past, nowMs, simulation } = view;
  const wires = new Map<string, Wire>();
  const add = (from: string, to: string, look: Wire['look']) => wires.set([from, to].sort().join(), { from, to, look });
  const place = ({ name, node }: DaemonView) => (node === undefined ? name : `nodes//${node}`);
  const isDown = ({ state }: DaemonView) => state === 'gone' || state === 'paused';
  const join = (a: DaemonView, b: DaemonView, rate = 0) => {
    if (isDown(a) || isDown(b)) add(place(a), place(b), 'down');
    else add(place(a), place(b), rate > 0 && !stale ? 'active' : 'idle');
  };
  const ofKind = (kind: string) => daemons.filter((daemon) => daemon.kind === kind);
  const stores = ofKind('store');
  const servers = ofKind('apiserver');
  const [balancer] = ofKind('balancer');
  const [leader] = stores
    .filter(({ raft }) => raft?.role === 'leader')
    .sort((a, b) => (b.raft?.term ?? 0) - (a.raft?.term ?? 0));
  for (const store of stores) {
    if (leader !== undefined && store !== leader) join(leader, store, store.rate);
  }
  if (leader === undefined) {
    for (const [index, store] of stores.entries()) {
      for (const peer of stores.slice(0, index)) join(peer, store);
    }
  }
  for (const server of servers) {
    const asksAll = leader === undefined || view.asksAllMembers || server.official;
    const asked = asksAll ? stores : [leader];
    // kubeadm gives each API server only the member on its own machine.
    const local = stores.filter(({ machine }) => machine !== undefined && machine === server.machine);
    for (const store of local.length > 0 ? local : asked) join(server, store, store.rate);
    if (balancer !== undefined) join(balancer, server, server.rate);
  }
  const front = balancer ?? servers[0];
  const clients = daemons.filter(
    ({ kind }) => !['store', 'apiserver', 'balancer', 'proxy', 'containerd'].includes(kind),
  );
  const isRecent = (atMs: number) => (past?.atMs ?? nowMs) - atMs < ACTIVE_MS;
  const plans = activity.filter(({ kind, atMs, repeats }) => kind === 'plan' && isRecent(repeats?.lastMs ?? atMs));
  if (front !== undefined) {
    for (const client of clients) {
      const isLocal = client.machine !== undefined && ['scheduler', 'controller-manager'].includes(client.kind);
      const local = servers.find(({ machine }) => isLocal && machine === client.machine);
      join(client, local ?? front, plans.filter(({ lane }) => lane === client.name).length);
    }
  }

  const nodeOf = new Map(map.nodes.flatMap(({ key, pods }) => pods.items.map((pod) => [pod.key, key] as const)));
  for (const { key, endpoints } of map.services.items) {
    const pods = endpoints.items.flatMap(({ pod, ready }) => (pod !== undefined && ready ? [pod] : []));
    const isBusy = (pod: string) =>
      (podTraffic[pod] ?? 0) >= (simulation ? 1 : ACTIVE_BYTES) || probe?.pods.includes(pod) === true;
    for (const [node, own] of Map.groupBy(pods, (pod) => nodeOf.get(pod) ?? ''))
      add(key, node, own.some(isBusy) ? 'active' : 'idle');
  }
  for (const { kind, links } of faults) {
    for (const link of links) {
      const [from, to] = daemons.filter(({ name }) => link.includes(name));
      if (from === undefined || to === undefined) continue;
      // A fault between two of kubeadm's machines names all their daemons, of which only the store's members talk.
      const isUnused = from.machine && to.machine && [from, to].some((each) => each.kind !== 'store');
      if (isUnused && from.node === undefined && to.node === undefined) continue;
      add(place(from), place(to), kind === 'cut' ? 'cut' : 'slow');
    }
  }
  return [...wires.values()];
}

/** How far a curve swings out beside a column, and how far above a card it turns. */
const BEND_PX = 44;
/** A curve that falls further than this keeps straight for most of its way. */
const LONG_DROP_PX = 100;

type Point = readonly [x: number, y: number];

/** A cubic Bézier curve from one box to another, as its four points. */
function curve(a: DOMRect, b: DOMRect): readonly Point[] {
  const ax = a.x + a.width / 2;
  const ay = a.y + a.height / 2;
  const bx = b.x + b.width / 2;
  const by = b.y + b.height / 2;
  const bulge = Math.min(BEND_PX, Math.abs(ay - by) / 4.5);
  const points = (xs: readonly number[], ys: readonly number[]) => xs.map((x, i) => [x, ys[i] ?? 0] as const);
  if (Math.abs(a.x - b.x) < 1 && Math.abs(a.width - b.width) < 1)
    return points([a.x, a.x - bulge, b.x - bulge, b.x], [ay, ay, by, by]);
  const [x1, x2] = ax < bx ? [a.right, b.left] : [a.left, b.right];
  return points([x1, (x1 + x2) / 2, (x1 + x2) / 2, x2], [ay, ay, by, by]);
}

/** Such a curve between two rows of the map. It turns just before the lower box. */
function drop(a: DOMRect, b: DOMRect): readonly Point[] {
  const [upper, lower] = a.y < b.y ? [a, b] : [b, a];
  const x1 = upper.x + upper.width / 2;
  const x2 = lower.x + lower.width / 2;
  const y1 = upper.bottom;
  const y2 = lower.top;
  const turn = Math.max((y1 + y2) / 2, y2 - BEND_PX);
  return [
    [x1, y1],
    [x1, y1 < y2 - LONG_DROP_PX ? y2 : turn],
    [x2, turn],
    [x2, y2],
  ];
}

/**
 * The curve from one card of the map to another, relative to the map.
 * @param from like `to`, the `data-id` of a card or of something in it
 */
export function wireBetween(map: HTMLElement, from: string, to: string): readonly Point[] | undefined {
  const cardOf = (id: string) => map.querySelector(`[data-id="${CSS.escape(id)}"]`)?.closest('.card');
  const a = cardOf(from);
  const b = cardOf(to);
  if (!a || !b) return undefined;
  const origin = map.getBoundingClientRect();
  const start = a.getBoundingClientRect();
  const end = b.getBoundingClientRect();
  const isLevel = a.matches('.daemon') && b.matches('.daemon');
  const points = (isLevel ? curve : drop)(start, end).map(([x, y]): Point => [x - origin.x, y - origin.y]);
  return isLevel || start.y < end.y ? points : points.toReversed();
}

/**
 * A point of a cubic Bézier curve.
 * @param share of the way, from 0 to 1
 */
export function pointOn(points: readonly Point[], share: number): Point {
  const weight = (index: number): number => {
    const binomial = index === 0 || index === 3 ? 1 : 3;
    return binomial * share ** index * (1 - share) ** (3 - index);
  };
  const along = (axis: 0 | 1): number => points.reduce((sum, point, index) => sum + point[axis] * weight(index), 0);
  return [along(0), along(1)];
}

/** Draws behind the map, whose layout the browser makes. It measures the boxes after each update. */
export function Wires({ view }: { view: View }) {
  const svg = useRef<SVGSVGElement>(null);
  const [paths, setPaths] = useState<readonly (Wire & { d: string; x: number; y: number })[]>([]);
  useLayoutEffect(() => {
    const map = svg.current?.parentElement as HTMLElement;
    const draw = () => {
      const measured = wiresOf(view).flatMap((wire) => {
        const points = wireBetween(map, wire.from, wire.to);
        if (points === undefined) return [];
        const [start, ...rest] = points.map((point) => point.join(' '));
        const [x, y] = pointOn(points, 0.5);
        return [{ ...wire, d: `M${start}C${rest.join()}`, x, y }];
      });
      setPaths(measured);
    };
    // It also fires once when it starts to observe.
    const observer = new ResizeObserver(draw);
    observer.observe(map);
    return () => observer.disconnect();
  }, [view]);
  return (
    <svg ref={svg} class="wires" aria-hidden="true">
      {paths.map(({ from, to, look, d, x, y }) => (
        <g key={`${from} ${to}`} class={look} data-from={from}>
          <path d={d} />
          {look === 'cut' && <path class="cross" d={`M${x - 5} ${y - 5}l10 10m0 -10l-10 10`} />}
        </g>
      ))}
    </svg>
  );
}
