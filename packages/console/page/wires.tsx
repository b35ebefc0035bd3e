import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Wire } from '../src/view/wiring.ts';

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
  const bulge = Math.min(BEND_PX, Math.abs(ay - by) / 4);
  const points = (xs: readonly number[], ys: readonly number[]) => xs.map((x, i) => [x, ys[i] ?? 0] as const);
  if (Math.abs(a.x - b.x) < 1 && Math.abs(a.width - b.width) < 1) {
    return points([a.x, a.x - bulge, b.x - bulge, b.x], [ay, ay, by, by]);
  }
  const [x1, x2] = ax < bx ? [a.right, b.left] : [a.left, b.right];
  return points([x1, (x1 + x2) / 2, (x1 + x2) / 2, x2], [ay, ay, by, by]);
}

/** A cubic Bézier curve between two rows of the map. It turns just before the lower box. */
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

/** A straight line between the centres of two boxes, without the parts inside them. */
function straight(a: DOMRect, b: DOMRect): readonly Point[] {
  const ax = a.x + a.width / 2;
  const ay = a.y + a.height / 2;
  const dx = b.x + b.width / 2 - ax;
  const dy = b.y + b.height / 2 - ay;
  const inside = ({ width, height }: DOMRect) => Math.min(width / 2 / Math.abs(dx), height / 2 / Math.abs(dy));
  const from = inside(a);
  const to = 1 - inside(b);
  return [0, 1, 2, 3].map((third) => {
    const share = from + ((to - from) * third) / 3;
    return [ax + dx * share, ay + dy * share];
  });
}

const cardOf = (map: HTMLElement, id: string) => map.querySelector(`[data-id="${CSS.escape(id)}"]`)?.closest('.card');

/** The curve from one card to another, relative to the map. Its shape depends on where the browser has put them. */
function wireOfCards(map: HTMLElement, a: Element, b: Element): readonly Point[] {
  const origin = map.getBoundingClientRect();
  const start = a.getBoundingClientRect();
  const end = b.getBoundingClientRect();
  const onMap = (points: readonly Point[]) => points.map(([x, y]): Point => [x - origin.x, y - origin.y]);
  if (a.closest('.machine') && b.closest('.machine')) {
    return onMap(curve(start, end));
  }
  if (a.matches('.member') || b.matches('.member')) {
    return onMap(straight(start, end));
  }
  const sectionTop = (card: Element) => card.closest('section')?.getBoundingClientRect().top;
  const isLevel = b.matches('[data-owner]')
    ? getComputedStyle(a.parentElement as Element).flexDirection === 'row'
    : sectionTop(a) === sectionTop(b) && (start.x === end.x || a.parentElement !== b.parentElement);
  if (isLevel) {
    return onMap(curve(start, end));
  }
  const points = onMap(drop(start, end));
  return start.y < end.y ? points : points.toReversed();
}

/**
 * The curve from one card of the map to another, relative to the map.
 * @param from like `to`, the `data-id` of a card or of something in it
 */
export function wireBetween(map: HTMLElement, from: string, to: string): readonly Point[] | undefined {
  const a = cardOf(map, from);
  const b = cardOf(map, to);
  return a && b && a !== b ? wireOfCards(map, a, b) : undefined;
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

interface Drawn extends Pick<Wire, 'from' | 'to'> {
  readonly look: Wire['look'] | 'owns';
  readonly points: readonly Point[];
}

function measure(map: HTMLElement, wires: readonly Wire[]): readonly Drawn[] {
  const links = wires.flatMap((wire) => {
    const points = wireBetween(map, wire.from, wire.to);
    return points === undefined ? [] : [{ ...wire, points }];
  });
  const chains = [...map.querySelectorAll<HTMLElement>('[data-owner]')].flatMap((owned, index): Drawn[] => {
    const from = owned.dataset['owner'] ?? '';
    const owner = cardOf(map, from);
    return owner ? [{ from, to: `${index}`, look: 'owns', points: wireOfCards(map, owner, owned) }] : [];
  });
  return [...links, ...chains];
}

/** Draws behind the map, whose layout the browser makes. It measures the boxes after each update. */
export function Wires({ wires }: { wires: readonly Wire[] }) {
  const svg = useRef<SVGSVGElement>(null);
  const [drawn, setDrawn] = useState<readonly Drawn[]>([]);
  useLayoutEffect(() => {
    const map = svg.current?.parentElement as HTMLElement;
    // A ResizeObserver also fires once when it starts to observe.
    const observer = new ResizeObserver(() => setDrawn(measure(map, wires)));
    observer.observe(map);
    return () => observer.disconnect();
  }, [wires]);
  return (
    <svg ref={svg} class="wires" aria-hidden="true">
      {drawn.map(({ from, to, look, points }) => {
        const [start, ...rest] = points.map((point) => point.join(' '));
        // Other lines cross the middle of one between two members.
        const [x, y] = pointOn(points, 0.3);
        return (
          <g key={`${from} ${to}`} class={look} data-from={from} data-to={to}>
            <path d={`M${start}C${rest.join()}`} />
            {look === 'cut' && <path class="cross" d={`M${x - 7} ${y - 7}l14 14m0 -14l-14 14`} />}
          </g>
        );
      })}
    </svg>
  );
}
