import { roughly } from '@wherry/formats/duration';
import type { BandView, LoadHistory, LoadView } from '../src/view/view.ts';
import { usePage } from './api.ts';
import { count } from './parts.tsx';

/** The width of the drawing's viewBox. The drawing is stretched to fill its card. */
const WIDTH = 300;
const HEIGHT = 40;

interface Chart {
  readonly title: string;
  readonly figure: keyof LoadView;
  readonly tone: string;
  readonly text: (value: number) => string;
}

const charts: readonly Chart[] = [
  { title: 'Queue', figure: 'queue', tone: 'busy', text: (value) => count(value) },
  {
    title: 'Latency',
    figure: 'latencyMs',
    tone: 'term-1',
    text: roughly,
  },
  { title: 'Rejected', figure: 'rejected', tone: 'bad', text: (rate) => `${count(Math.round(rate))}/s` },
  { title: 'CPU', figure: 'cpuPercent', tone: 'term-3', text: (percent) => `${Math.round(percent)} % of a core` },
  { title: 'Memory', figure: 'memoryBytes', tone: 'term-2', text: (bytes) => `${count(Math.round(bytes / 1e6))} MB` },
];

const isLimit = ({ text }: BandView): boolean => text.startsWith('limit-');

/** On the map, the API servers' load is shown while a limit lasts, and for as long as it is in the charts. */
export function LoadSection() {
  const { load = [], bands } = usePage().view;
  const fromMs = load[0]?.points[0]?.atMs ?? 0;
  if (!bands.some((band) => isLimit(band) && band.toMs >= fromMs)) {
    return null;
  }
  return load.map((history) => (
    <section key={history.daemon} class="loads">
      <h2>
        Load <small>{history.daemon} · a dashed line is the end of a trigger</small>
      </h2>
      <LoadCharts history={history} />
    </section>
  ));
}

export function LoadCharts({ history: { points } }: { history: LoadHistory }) {
  const { bands } = usePage().view;
  const fromMs = points[0]?.atMs ?? 0;
  const toMs = points.at(-1)?.atMs ?? 0;
  const x = (atMs: number) => (WIDTH * (atMs - fromMs)) / Math.max(1, toMs - fromMs);
  const triggers = bands.filter((band) => band.isInjected && !isLimit(band) && band.toMs > fromMs);
  return (
    <div class="load">
      {charts.map(({ title, figure, tone, text }) => {
        const known = points.flatMap((point) => point[figure] ?? []);
        const most = Math.max(0, ...known);
        const now = points.at(-1)?.[figure];
        return (
          <figure key={figure} class="card">
            <figcaption class="line">
              <b>{title}</b>
              <span class="figures">{now === undefined ? '–' : text(now)}</span>
            </figcaption>
            <svg class={tone} viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
              {triggers.map((band) => (
                <g key={`${band.fromMs} ${band.text}`}>
                  <rect x={x(band.fromMs)} width={x(band.toMs) - x(band.fromMs)} height={HEIGHT} />
                  {band.toMs < toMs && <line x1={x(band.toMs)} x2={x(band.toMs)} y2={HEIGHT} />}
                </g>
              ))}
              <path d={pathOf(points, figure, x, most)} />
            </svg>
            <span class="soft figures">{known.length === 0 ? 'not measured' : `up to ${text(most)}`}</span>
          </figure>
        );
      })}
    </div>
  );
}

/** A line that is broken where a point lacks the figure. */
function pathOf(
  points: LoadHistory['points'],
  figure: keyof LoadView,
  x: (atMs: number) => number,
  most: number,
): string {
  const parts = points.map((point, index) => {
    const value = point[figure];
    if (value === undefined) {
      return '';
    }
    const y = HEIGHT - 1 - (most === 0 ? 0 : ((HEIGHT - 2) * value) / most);
    return `${points[index - 1]?.[figure] === undefined ? 'M' : 'L'}${x(point.atMs).toFixed(1)} ${y.toFixed(1)}`;
  });
  return parts.join('');
}
