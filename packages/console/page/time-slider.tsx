import type { ComponentChildren } from 'preact';
import { usePage } from './api.ts';
import { clockTime } from './parts.tsx';

/** @param wanted the revision that was asked for, which the view may not show yet; undefined for the present */
export function TimeSlider({ wanted, children }: { wanted: number | undefined; children: ComponentChildren }) {
  const { view, travel } = usePage();
  const { oldest, revision, density, past } = view;
  const value = wanted ?? revision;
  const highest = Math.max(1, ...density);
  const bars = density.map((changes, at) =>
    changes === 0 ? '' : `M${at + 0.5} 1V${0.85 * (1 - (changes / highest) ** 0.5)}`,
  );
  const last = past?.last?.revision;
  const previous = Math.max(oldest, last !== undefined && last < value ? last : value - 1);
  const when = past === undefined ? view.nowMs : past.atMs;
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
        <button type="button" class="action" aria-pressed={wanted === undefined} onClick={() => travel(undefined)}>
          Live
        </button>
      </div>
      <div class="track">
        <svg viewBox={`0 0 ${density.length} 1`} preserveAspectRatio="none" aria-hidden="true">
          <path d={bars.join('')} />
        </svg>
        <input
          type="range"
          aria-label="Time"
          aria-valuetext={`revision ${value}`}
          min={oldest}
          max={revision}
          value={value}
          onInput={({ currentTarget: { valueAsNumber: at } }) => travel(at < revision ? at : undefined)}
        />
      </div>
      <label class="soft figures">
        revision{' '}
        <input
          type="number"
          min={1}
          placeholder={`${revision}`}
          key={wanted}
          defaultValue={wanted ?? ''}
          onChange={({ currentTarget: { valueAsNumber: at } }) => travel(at >= 1 ? Math.floor(at) : undefined)}
        />{' '}
        {when === undefined ? 'time unknown' : `${clockTime(when)} UTC`}
      </label>
    </footer>
  );
}
