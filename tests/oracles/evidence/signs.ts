// Reduces logs, metrics and events to signs: lines of text without anything that load or chance decides.

/** The message of the admission policy that refuses writes. */
export const REFUSAL = 'refused by the oracle';

/** A message has its counterpart only if that names the cause too. */
const causes = [REFUSAL, 'connection refused', 'no space left on device', 'deadline exceeded'];

/** @param log JSON lines of klog or of Wherry */
export function messageSigns(log: string): readonly string[] {
  const lines = log.split('\n').filter((line) => line.startsWith('{') && line.endsWith('}'));
  return lines.map((line) => {
    const { msg = '', err = '' } = JSON.parse(line);
    // Many of upstream's controllers have this one message, and tell who they are by the error's first words.
    const error = msg === 'Unhandled Error' ? `: ${headOf(err.message ?? err)}` : '';
    const cause = causes.find((words) => line.includes(words));
    return `logs ${headOf(msg)}${error}${cause === undefined ? '' : ` … ${cause}`}`;
  });
}

/** The words before the first wrapped error. */
function headOf(text: string): string {
  const [head] = text.split(/ ?: |\n/);
  return (
    head
      // Go's dump of a structure, where Wherry has a uid.
      .replace(/&garbagecollector.*/, 'UID')
      .replace(/^Event\(.*/, 'Event')
      .replace(/-[b-df-hj-np-tv-z2-9]{5}"/g, '-*"')
      .replace(/[0-9a-f]{8}-[0-9a-f-]{27}/g, 'UID')
      .replace(/\b\d[\d.:]*/g, 'N')
      .trim()
  );
}

export interface Family {
  readonly type: string;
  readonly isStable: boolean;
  readonly labels: readonly string[];
  readonly buckets: readonly number[];
}

export interface Scrape {
  readonly families: ReadonlyMap<string, Family>;
  /** The series that are not zero. A histogram has one for each set of labels. */
  readonly moved: readonly string[];
}

/** These name one process or one port. */
const changingLabels = /^(host|.*_hash|hash|storage_cluster_id)$/;

/** @param text Prometheus' text format */
export function readScrape(text: string): Scrape {
  const families = new Map<string, Family>();
  const moved: string[] = [];
  for (const block of text.split(/^# HELP /m).slice(1)) {
    const [, name, type] = /^# TYPE (\S+) (\S+)/m.exec(block);
    if (/^(go|process|nodejs)_/.test(name)) continue;
    const labels = new Set<string>();
    const buckets = new Set<number>();
    const samples = block.slice(block.indexOf('\n')).matchAll(/^(\w+)(?:\{(.*)\})? (\S+)/gm);
    for (const [, sample, labelText = '', value] of samples) {
      const pairs = [...labelText.matchAll(/(\w+)="((?:\\.|[^"])*)"/g)];
      const bound = pairs.find(([, label]) => label === 'le')?.[2];
      if (bound !== undefined && bound !== '+Inf') buckets.add(Number(Number(bound).toPrecision(6)));
      if (sample !== (['histogram', 'summary'].includes(type) ? `${name}_count` : name)) continue;
      for (const [, label] of pairs) labels.add(label);
      const kept = pairs.filter(([, label, content]) => content !== '' && !changingLabels.test(label));
      if (Number(value) !== 0) moved.push(`moves ${name}{${kept.map(([, a, b]) => `${a}=${b}`).sort()}}`);
    }
    const isStable = block.startsWith(`${name} [STABLE]`);
    families.set(name, { type, isStable, labels: [...labels].sort(), buckets: [...buckets] });
  }
  return { families, moved };
}

export const familyOf = (sign: string): string | undefined => / moves (\w+)/.exec(sign)?.[1];

/** An event is repeated if its object has it more than once, in one record or in several. */
export function eventSigns(events): readonly string[] {
  const byObject = Map.groupBy(events, ({ involvedObject, reason }) => `${involvedObject.name} ${reason}`);
  return [...byObject.values()].flatMap((same) => {
    const { type, reason, involvedObject } = same[0];
    // A controller's objects have generated names.
    const name = involvedObject.name.replace(/-[b-df-hj-np-tv-z2-9]{5,}|-\d{5,}/g, '-*');
    const count = same.reduce((sum, event) => sum + (event.series?.count ?? event.count ?? 1), 0);
    const sign = `event ${type} ${reason} of ${involvedObject.kind} ${name}`;
    return [sign, `${sign} ${count > 1 ? 'repeats' : 'comes once'}`];
  });
}
