// Draws figures as SVG and HTML. plot.css and study.css in packages/lab/page have their colours.
import { describeValues } from '../experiments/parameters.ts';
import { UNEXPLAINED } from '../explain/part-lines.ts';
import { NO_SETTING } from '../explain/parts.ts';
import type { CurveFigure } from '../plot/curve-plot.ts';
import { type DotPlot, PLOT_WIDTH } from '../plot/dot-plot.ts';
import type { Figure, PlottedRun, Series } from '../plot/figures.ts';
import type { HeatCell, HeatMap } from '../plot/heat-map.ts';
import type { PartBars } from '../plot/part-bars.ts';
import { formatFigure } from '../run/figure.ts';
import { hasHeld, type StudyRun } from '../study/study.ts';
import { escapeHtml } from './html-page.ts';

/** The stylesheet defines this many colours. */
const COLOURS = 8;
const LEGEND_SERIES_MAX = 16;

export interface Drawing {
  readonly series: readonly Series[];
  /** Where a run's dot leads. */
  readonly linkOf: (run: StudyRun) => string;
  /** What a pointer on the dot shows. */
  readonly describe: (plotted: PlottedRun) => string;
}

export function figureHtml({ title, plot, heatMap }: Figure, drawing: Drawing): string {
  const caption = `<figcaption>${escapeHtml(title)}</figcaption>`;
  const figures = [plotSvg(title, plot, drawing), ...(heatMap ? [heatMapHtml(heatMap, drawing)] : [])];
  return figures.map((content) => `<figure>${caption}<div class="scrolls">${content}</div></figure>`).join('\n');
}

const pixels = (value: number): string => String(Math.round(value * 10) / 10);

const text = (x: number, y: number, kind: string, content: string): string =>
  `<text x="${pixels(x)}" y="${pixels(y)}" class="${kind}">${escapeHtml(content)}</text>`;

const line = (kind: string, points: readonly { readonly x: number; readonly y: number }[]): string =>
  `<polyline class="${kind}" points="${points.map(({ x, y }) => `${pixels(x)},${pixels(y)}`).join(' ')}"/>`;

const seriesClass = (series: Series | undefined): string =>
  `colour-${(series?.colour ?? 0) % COLOURS} side-${series?.side ?? 0}`;

/** Around the origin. A run that did not pass is a cross, and one of the second study is hollow. */
function symbol(hasPassed: boolean, side: number): string {
  if (!hasPassed) {
    return '<circle r="5" class="target"/><path d="M-3.5-3.5l7 7m0-7l-7 7"/>';
  }
  return side === 0 ? '<circle r="4"/>' : '<rect x="-3.5" y="-3.5" width="7" height="7"/>';
}

function plotSvg(title: string, plot: DotPlot<PlottedRun>, { series, linkOf, describe }: Drawing): string {
  const lines = plot.lines.map((each) => line(`median ${seriesClass(series[each.series])}`, each.points));
  const dots = plot.dots.map(({ x, y, subject, series: index }) => {
    const { run, side } = subject;
    const hasPassed = hasHeld(run);
    const kind = `dot ${seriesClass(series[index])}${hasPassed || series.length > 1 ? '' : ' alone-failed'}`;
    const content = `<title>${escapeHtml(describe(subject))}</title>${symbol(hasPassed, side)}`;
    return `<a href="${escapeHtml(linkOf(run))}"><g class="${kind}" transform="translate(${pixels(x)} ${pixels(y)})">${content}</g></a>`;
  });
  const label = escapeHtml(`${title}, by ${plot.xLabel}`);
  return `<svg class="plot" viewBox="0 0 ${PLOT_WIDTH} ${pixels(plot.height)}" role="group" aria-label="${label}">
${[...axes(plot), ...lines, ...dots].join('\n')}
</svg>`;
}

/** Returns an empty text if there are no figures. */
export function curvesHtml(figures: readonly CurveFigure[]): string {
  const drawn = figures.map(({ title, series, plot }) => {
    const lines = plot.lines.map((each) => line(`curve ${seriesClass(series[each.series])}`, each.points));
    const legend = series.map((each) => `<li><i class="${seriesClass(each)}"></i>${escapeHtml(each.label)}</li>`);
    return `<figure><figcaption>${escapeHtml(title)}</figcaption><div class="scrolls">
<svg class="plot" viewBox="0 0 ${PLOT_WIDTH} ${plot.height}" role="img" aria-label="${escapeHtml(`${title}, over time`)}">
${[...axes(plot), ...lines].join('\n')}
</svg></div>${series.some(({ label }) => label !== '') ? `<ul class="legend">${legend.join('')}</ul>` : ''}</figure>`;
  });
  return drawn.length === 0 ? '' : `<div class="figures curves">\n${drawn.join('\n')}\n</div>`;
}

function axes({ frame, lanes, xLabel, xTicks, yAxis }: CurveFigure['plot']): readonly string[] {
  const { left, right, bottom } = frame;
  const across = (kind: string, y: number) =>
    line(kind, [
      { x: left, y },
      { x: right, y },
    ]);
  const parts: string[] = [];
  for (const { label, top, height } of lanes) {
    parts.push(`<rect class="lane" x="${left}" y="${top}" width="${right - left}" height="${height}" rx="4"/>`);
    parts.push(text(left - 6, top + height / 2, 'end', label));
  }
  for (const { at, label } of yAxis?.ticks ?? []) {
    parts.push(across('grid', at), text(left - 6, at, 'end', label));
  }
  if (yAxis !== undefined) {
    const middle = yAxis.top + yAxis.height / 2;
    parts.push(`<g transform="translate(12 ${middle}) rotate(-90)">${text(0, 0, 'name', yAxis.label)}</g>`);
    parts.push(across('axis', bottom));
  }
  for (const { at, label } of xTicks) {
    const mark = [
      { x: at, y: bottom },
      { x: at, y: bottom + (label === '' ? 2 : 5) },
    ];
    parts.push(line('axis', mark), text(at, bottom + 15, 'middle', label));
  }
  return [...parts, text((left + right) / 2, bottom + 35, 'name', xLabel)];
}

function heatMapHtml({ columnLabel, rowLabel, columns, rows, legend }: HeatMap, { linkOf }: Drawing): string {
  const cellHtml = (cell: HeatCell | undefined): string => {
    if (cell === undefined) {
      return '<td class="not-run"></td>';
    }
    const look = cell.heat === undefined ? 'class="no-value"' : `style="--heat: ${cell.heat.toFixed(2)}"`;
    const title = escapeHtml(describeValues(cell.firstRun.values));
    const content = `${escapeHtml(cell.text)}<small>${escapeHtml(cell.note)}</small>`;
    return `<td ${look}><a href="${escapeHtml(linkOf(cell.firstRun))}" title="${title}">${content}</a></td>`;
  };
  const body = rows.map(
    ({ label, cells }) => `<tr><th scope="row">${escapeHtml(label)}</th>${cells.map(cellHtml).join('')}</tr>`,
  );
  return `<table class="heat-map" aria-label="Heat map">
<tr><td></td><th class="name" colspan="${columns.length}">${escapeHtml(columnLabel)}</th></tr>
<tr><th class="name">${escapeHtml(rowLabel)}</th>${columns.map((label) => `<th scope="col">${escapeHtml(label)}</th>`).join('')}</tr>
${body.join('\n')}
</table>
<p class="heat-legend">${escapeHtml(legend.what)} <span>${escapeHtml(legend.least)}</span><i></i><span>${escapeHtml(legend.most)}</span></p>`;
}

/** A reason has one colour in all figures, unless they have more reasons than there are colours. */
export function partFiguresHtml(figures: readonly (PartBars & { readonly title: string })[]): string {
  const keysOf = ({ reasons }: PartBars) => reasons.map(({ reason, setting }) => `${reason} ${setting}`);
  const all = [...new Set(figures.flatMap(keysOf))];
  const coloursOf = (figure: PartBars) =>
    keysOf(figure).map((key, index) => (all.length <= COLOURS ? all.indexOf(key) : index % COLOURS));
  return figures.map((figure) => partBarsHtml(figure.title, figure, coloursOf(figure))).join('\n');
}

function partBarsHtml(title: string, { reasons, bars }: PartBars, colours: readonly number[]): string {
  const longestMs = Math.max(1, ...bars.map(({ totalMs }) => totalMs));
  const seconds = (ms: number) => formatFigure(ms / 1000, 's');
  const names = reasons.map(({ reason = UNEXPLAINED }) => reason);
  const kindOf = (index: number) =>
    reasons[index]?.reason === undefined ? 'part unexplained' : `part colour-${colours[index]}`;
  const rows = bars.map(({ label, partsMs, totalMs }) => {
    const segments = partsMs.map((ms, index) => {
      const tip = escapeHtml(`${seconds(ms)}: ${names[index]}`);
      return ms === 0
        ? ''
        : `<i class="${kindOf(index)}" style="width: ${pixels((100 * ms) / longestMs)}%" title="${tip}"></i>`;
    });
    return `<span>${escapeHtml(label)}</span><div>${segments.join('')}</div><span>${seconds(totalMs)}</span>`;
  });
  const legend = reasons.map(({ setting = NO_SETTING }, index) => {
    const decidedBy = setting === NO_SETTING ? '' : ` <code>${escapeHtml(setting)}</code>`;
    return `<li><i class="${kindOf(index)}"></i>${escapeHtml(names[index] ?? '')}${decidedBy}</li>`;
  });
  return `<figure><figcaption>${escapeHtml(title)}</figcaption>
<div class="part-bars">${rows.join('\n')}</div>
<ul class="legend">${legend.join('')}</ul></figure>`;
}

export function legendHtml(series: readonly Series[], hasFailures: boolean): string {
  const item = (kind: string, content: string, label: string) =>
    `<li><svg viewBox="-7 -7 14 14" aria-hidden="true"><g class="dot ${kind}">${content}</g></svg>${escapeHtml(label)}</li>`;
  const items = series
    .slice(0, LEGEND_SERIES_MAX)
    .map((each) => item(seriesClass(each), symbol(true, each.side), each.label || 'a run that passed'));
  if (series.length > LEGEND_SERIES_MAX) {
    items.push(`<li>and ${series.length - LEGEND_SERIES_MAX} more</li>`);
  }
  if (hasFailures) {
    items.push(item(series.length > 1 ? 'any-colour' : 'alone-failed', symbol(false, 0), 'a run that did not pass'));
  }
  return `<ul class="legend">${items.join('')}</ul>`;
}
