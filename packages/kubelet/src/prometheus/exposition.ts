// Prometheus' text format, for values that are read at scrape time. A metrics registry would keep a series for every
// container that ever ran.

export interface Sample {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
  /** When it was measured; undefined for now. */
  readonly atMs?: number;
}

export interface Family {
  readonly name: string;
  readonly help: string;
  readonly type: 'counter' | 'gauge';
  readonly samples: readonly Sample[];
}

export function counter(name: string, help: string, samples: readonly Sample[]): Family {
  return { name, help, type: 'counter', samples };
}

export function gauge(name: string, help: string, samples: readonly Sample[]): Family {
  return { name, help, type: 'gauge', samples };
}

/** The samples of a family with one value and no labels. */
export const single = (value: number): readonly Sample[] => [{ labels: {}, value }];

export const EXPOSITION_CONTENT_TYPE = 'text/plain; version=0.0.4; charset=utf-8';

function escaped(value: string): string {
  return /["\\\n]/.test(value) ? value.replace(/\\/g, '\\\\').replace(/"/g, '\\"').replace(/\n/g, '\\n') : value;
}

function formatSample(name: string, { labels, value, atMs }: Sample): string {
  let pairs = '';
  for (const label in labels) {
    pairs += `${pairs === '' ? '' : ','}${label}="${escaped(labels[label] ?? '')}"`;
  }
  const set = pairs === '' ? '' : `{${pairs}}`;
  return `${name}${set} ${value}${atMs === undefined ? '' : ` ${Math.round(atMs)}`}\n`;
}

/** Families without samples are left out, as upstream's registry does. */
export function exposition(families: readonly Family[]): string {
  return families
    .filter(({ samples }) => samples.length > 0)
    .map(({ name, help, type, samples }) => {
      const lines = samples.map((sample) => formatSample(name, sample)).join('');
      return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${lines}`;
    })
    .join('');
}
