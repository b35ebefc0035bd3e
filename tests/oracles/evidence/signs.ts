// Reduces logs, metrics and events to signs: lines of text without anything that load or chance decides.

/** The message of the admission policy that refuses writes. */
export const REFUSAL = 'refused by the oracle';

/** A message has its counterpart only if that names the cause too. */
const causes = [REFUSAL, 'connection refused', 'no space left on device', 'deadline exceeded'];

/** A controller has acted on a cache that was behind. */
const ofRace =
  /the object has been modified|informer cache is out of date|may specify no more than one CIDR|is not as new as written version/;

/** @param log JSON lines of klog or of Wherry */
export function messageSigns(log: string): readonly string[] {
  const lines = log.split('\n').filter((line) => line.startsWith('{') && line.endsWith('}'));
  return lines.flatMap((line) => {
    const { msg = '', err = '', v = 0 } = JSON.parse(line);
    if (v > 0 || msg === '' || ofRace.test(line)) {
      return [];
    }
    // Many of upstream's controllers have this one message, and tell who they are by the error's first words.
    const error = msg === 'Unhandled Error' ? `: ${headOf(err.message ?? err)}` : '';
    const cause = causes.find((words) => line.includes(words));
    return `logs ${headOf(msg)}${error}${cause === undefined ? '' : ` … ${cause}`}`;
  });
}

/** The words before the first wrapped error. */
function headOf(text: string): string {
  const [head] = text.split(/(?<!^Eviction manager) ?: |\n/);
  return (
    head
      // Go's dump of a structure, where Wherry names the object.
      .replace(/(?<=^error syncing item ).*/, 'UID')
      // These come once for each controller, resource or version.
      .replace(/(?<=^Shutting down|^Terminating all watchers|^Adding GroupVersion|^Resetting endpoints).*/, '')
      // gRPC numbers its channels.
      .replace(/^\[core\].*\]/, '')
      .replace(/^Event\(.*/, 'Event')
      // Each client chooses its media type.
      .replace(/(?<=^apiserver was unable to write a (fallback )?)application\/\S+/, 'TYPE')
      // etcd names its file, which is in each cluster's own folder.
      .replace(/(?<=^Opening (bbolt db|db file) )\(.*?\)/, '(FILE)')
      // The kubelet's messages end with the names of volumes and cgroups.
      .replace(
        /(?<=(started|succeeded|detached) for volume|for projected volume|process(ing| watch) event|^Operation for|^Flexvolume).*/,
        '',
      )
      .replace(/\b[0-9a-f]{13,}\b/g, 'ID')
      .replace(/-[b-df-hj-np-tv-z2-9]{5,10}(?=-?")/g, '-*')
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

/** These name one process, port, pod or member of the store. */
const changingLabels = /^(host|.*_hash|hash|storage_cluster_id|Local|Remote|To|From|server_id|pod_uid)$/;

/** @param text Prometheus' text format */
export function readScrape(text: string): Scrape {
  const families = new Map<string, Family>();
  const moved: string[] = [];
  for (const block of text.split(/^# HELP /m).slice(1)) {
    const [, name, type] = /^# TYPE (\S+) (\S+)/m.exec(block);
    if (/^(go|process|nodejs)_/.test(name)) {
      continue;
    }
    const labels = new Set<string>();
    const buckets = new Set<number>();
    const samples = block.slice(block.indexOf('\n')).matchAll(/^(\w+)(?:\{(.*)\})? (\S+)/gm);
    for (const [, sample, labelText = '', value] of samples) {
      const pairs = [...labelText.matchAll(/(\w+)="((?:\\.|[^"])*)"/g)];
      const bound = pairs.find(([, label]) => label === 'le')?.[2];
      if (bound !== undefined && bound !== '+Inf') {
        buckets.add(Number(Number(bound).toPrecision(6)));
      }
      if (sample !== (['histogram', 'summary'].includes(type) ? `${name}_count` : name)) {
        continue;
      }
      for (const [, label] of pairs) {
        labels.add(label);
      }
      const kept = pairs.filter(([, label, content]) => content !== '' && !changingLabels.test(label));
      if (Number(value) !== 0) {
        moved.push(`moves ${name}{${kept.map(([, a, b]) => `${a}=${b}`).sort()}}`);
      }
    }
    const isStable = block.startsWith(`${name} [STABLE]`);
    families.set(name, { type, isStable, labels: [...labels].sort(), buckets: [...buckets] });
  }
  return { families, moved };
}

const requestLabel = /^(group|version|resource|subresource|scope|verb|method|operation|grpc_(method|service|type))=/;

/**
 * In a cluster, chance decides which request meets a fault, and whether it times out or is refused. So this drops those
 * causes from a message, and the labels that tell requests apart from a series.
 */
export const ofAnyRequest = (sign: string): string =>
  sign.replace(/ … (deadline exceeded|connection refused)$/, '').replace(/(?<= moves \w+\{).*(?=\})/, (labels) =>
    labels
      .split(',')
      .filter((label) => !requestLabel.test(label))
      .join(),
  );

/** The daemon and the name of a series' metric. */
export const familyOf = (sign: string): string | undefined => /^\S+ moves \w+/.exec(sign)?.[0].replace(' moves', '');

/** An event is repeated if its object has it more than once, in one record or in several. */
export function eventSigns(events): readonly string[] {
  const byObject = Map.groupBy(
    events.filter(({ message = '' }) => !ofRace.test(message)),
    ({ involvedObject, reason }) => `${involvedObject.name} ${reason}`,
  );
  return [...byObject.values()].flatMap((same) => {
    const { type, reason, involvedObject } = same[0];
    // A controller's objects have generated names.
    const name = (involvedObject.name ?? '').replace(/-[b-df-hj-np-tv-z2-9]{5,}|-\d{5,}/g, '-*');
    const count = same.reduce((sum, event) => sum + (event.series?.count ?? event.count ?? 1), 0);
    const sign = `event ${type} ${reason} of ${involvedObject.kind} ${name}`;
    return [sign, `${sign} ${count > 1 ? 'repeats' : 'comes once'}`];
  });
}
