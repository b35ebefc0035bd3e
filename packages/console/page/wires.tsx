import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { View } from '../src/view/view.ts';
import { type Wire, wiresOf } from '../src/view/wiring.ts';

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
