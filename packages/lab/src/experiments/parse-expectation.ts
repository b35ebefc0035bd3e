import { parseDuration, withoutUndefined } from '@wherry/formats';
import { type Expectation, type ProfileTime, timeFor } from './experiment.ts';
import type { ErrorAt, Path } from './read-file.ts';

type Bound = string | number | { readonly upstream: string; readonly fast: string };

/** An expectation as written in a file. */
export interface RawExpectation extends Omit<Expectation, 'measure' | 'atLeast' | 'atMost' | 'everyMs'> {
  readonly every?: string;
  readonly measure?: Expectation['measure'];
  readonly atLeast?: Bound;
  readonly atMost?: Bound;
}

const time = {
  like: 'a duration such as 2s',
  read: (text: string) => (/[smh]$/.test(text) ? parseDuration(text) : undefined),
};
const percent = {
  like: 'a percentage such as 5%',
  read: (text: string) => (/^\d*\.?\d+%$/.test(text) ? Number.parseFloat(text) : undefined),
};
const amount = { like: 'a number', read: (text: string) => (Number.isFinite(Number(text)) ? Number(text) : undefined) };

const sourceKeys = ['metric', 'daemon', 'every', 'count'];
const SAMPLE_EVERY_MS = 1_000;
const SAMPLE_EVERY_MS_MIN = 100;

/** The unit of each measure's bounds, and the keys that only it takes. */
const measures = {
  time: { ...time, keys: [] },
  writeGap: { ...time, keys: [] },
  latency: { ...time, keys: ['of', 'percentile'] },
  errorRate: { ...percent, keys: ['of'] },
  workloads: { ...time, keys: [] },
  value: { ...amount, keys: sourceKeys },
  increase: { ...amount, keys: sourceKeys },
  least: { ...amount, keys: sourceKeys },
  most: { ...amount, keys: sourceKeys },
  timeAtOrBelow: { ...time, keys: [...sourceKeys, 'level'] },
} satisfies Record<Expectation['measure'], unknown>;

export const measureNames = Object.keys(measures);

/** @throws BadExperiment */
export function parseExpectation(raw: RawExpectation, path: Path, errorAt: ErrorAt): Expectation {
  const hasSource = raw.metric !== undefined || raw.count !== undefined;
  const { name, atLeast, atMost, every: _, measure = hasSource ? 'value' : 'time', ...rest } = raw;
  const { like, read } = measures[measure];
  const keys: readonly string[] = measures[measure].keys;
  const stray = ['of', 'percentile', 'level', ...sourceKeys].find((key) => key in raw && !keys.includes(key));
  if (stray !== undefined) {
    throw errorAt([...path, stray], `the measure "${measure}" takes no "${stray}"`);
  }
  if (keys.includes('metric') && !hasSource) {
    throw errorAt(path, 'this expectation needs "metric" or "count"');
  }
  const ofMetric = ['metric', 'daemon', 'every'].find((key) => key in raw);
  if (raw.count !== undefined && ofMetric !== undefined) {
    throw errorAt([...path, ofMetric], `a count takes no "${ofMetric}": it follows each change of its objects`);
  }
  if ((measure !== 'value' || raw.every !== undefined) && raw.from === undefined) {
    throw errorAt(path, 'this expectation needs "from"');
  }
  const everyMs = samplePeriodMs(raw, measure);
  if (everyMs !== undefined && everyMs < SAMPLE_EVERY_MS_MIN) {
    throw errorAt([...path, 'every'], `"every" must be at least ${SAMPLE_EVERY_MS_MIN}ms, not ${raw.every}`);
  }
  const bound = (key: 'atLeast' | 'atMost'): ProfileTime | undefined => {
    const one = (value: string | number) => {
      const found = read(String(value));
      if (found !== undefined) {
        return found;
      }
      throw errorAt([...path, key], `"${key}" must be ${like} for the measure "${measure}", not ${value}`);
    };
    const value = raw[key];
    if (value === undefined) {
      return undefined;
    }
    return typeof value === 'object' ? { upstream: one(value.upstream), fast: one(value.fast) } : one(value);
  };
  const least = bound('atLeast');
  const most = bound('atMost');
  if (
    (['upstream', 'fast'] as const).some((each) => timeFor(least ?? -Infinity, each) > timeFor(most ?? Infinity, each))
  ) {
    throw errorAt([...path, 'atLeast'], '"atLeast" is more than "atMost"');
  }
  return { name, ...rest, measure, ...withoutUndefined({ atLeast: least, atMost: most, everyMs }) };
}

function samplePeriodMs({ every, metric }: RawExpectation, measure: Expectation['measure']): number | undefined {
  if (every !== undefined) {
    return parseDuration(every);
  }
  const needsSamples = metric !== undefined && measure !== 'value' && measure !== 'increase';
  return needsSamples ? SAMPLE_EVERY_MS : undefined;
}
