import { roughly } from '@wherry/formats/duration';
import type { ComponentChildren } from 'preact';
import { type Moment, usePage } from './api.ts';
import { clockTime } from './parts.tsx';

/** Up to this length, the slider's step is a tenth of a second. */
const FINE_MS_MAX = 120_000;

/** @param wanted what was asked for, which the view may not show yet */
export function TimeSlider({ wanted, children }: { wanted: Moment; children: ComponentChildren }) {
  const { view, travel, travelToTime } = usePage();
  const { oldest, revision, oldestMs, nowMs, density, bands, past } = view;
  const isLive = (wanted.revision ?? wanted.atMs) === undefined;
  const valueMs = isLive ? nowMs : (wanted.atMs ?? past?.atMs ?? oldestMs);
  const stepMs = nowMs - oldestMs > FINE_MS_MAX ? 1_000 : 100;
  const min = Math.floor(oldestMs / stepMs);
  const max = Math.ceil(nowMs / stepMs);
  const percent = (atMs: number) => (100 * (atMs / stepMs - min)) / Math.max(1, max - min);
  const highest = Math.max(1, ...density);
  const bars = density.map((changes, at) =>
    changes === 0 ? '' : `M${at + 0.5} 1V${0.85 * (1 - (changes / highest) ** 0.5)}`,
  );
  const shown = past?.revision ?? revision;
  const last = past?.last?.revision;
  const previous = Math.max(oldest, last !== undefined && last < shown ? last : shown - 1);
  const when = past === undefined ? nowMs : past.atMs;
  return (
    <footer>
      {children}
      <div class="steps">
        <button type="button" class="action" aria-label="Previous change" onClick={() => travel(previous)}>
          ‹
        </button>
        <button type="button" class="action" aria-label="Next change" onClick={() => travel(past?.next)}>
          ›
        </button>
        <button type="button" class="action" aria-pressed={isLive} onClick={() => travel(undefined)}>
          Live
        </button>
      </div>
      <div class="track">
        <div class="bands">
          <svg viewBox={`0 0 ${density.length} 1`} preserveAspectRatio="none" aria-hidden="true">
            <path d={bars.join('')} />
          </svg>
          {bands.map(({ kind, text, fromMs, toMs }, index) => (
            <button
              key={index}
              type="button"
              class={`band band-${kind}`}
              style={{ left: `${percent(fromMs)}%`, width: `${percent(toMs) - percent(fromMs)}%` }}
              title={`${text}: ${roughly(toMs - fromMs)} from ${clockTime(fromMs)}`}
              onClick={() => travelToTime(Math.round((fromMs + toMs) / 2))}
            />
          ))}
        </div>
        <input
          type="range"
          aria-label="Time"
          aria-valuetext={clockTime(valueMs)}
          min={min}
          max={max}
          value={isLive ? max : Math.round(valueMs / stepMs)}
          onInput={({ currentTarget: { valueAsNumber: at } }) =>
            at < max ? travelToTime(at * stepMs) : travel(undefined)
          }
        />
      </div>
      <label class="soft figures">
        revision{' '}
        <input
          type="number"
          min={1}
          placeholder={`${shown}`}
          key={wanted.revision}
          defaultValue={wanted.revision ?? ''}
          onChange={({ currentTarget: { valueAsNumber: at } }) => travel(at >= 1 ? Math.floor(at) : undefined)}
        />{' '}
        {when === undefined ? 'time unknown' : `${clockTime(when)} UTC`}
      </label>
    </footer>
  );
}
