import { isObject } from '@wherry/formats';
import { type Observation, type PodEvent, sortedJson } from './observe.ts';
import { type Pair, type Translation, translations } from './translations.ts';

/** Values that always differ between two nodes: names, addresses, ids and times. */
const variable: readonly (readonly [RegExp, string])[] = [
  [/(node|pods)-[12](?![\da-z])/g, '$1-N'],
  [/[\w./-]*\/kubelet-oracle\/data\/node-N/g, '/var/lib/kubelet'],
  [/[\w./-]*kubelet-oracle-files/g, 'SCRATCH'],
  [/(?<![\da-f])[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g, 'UID'],
  [/\b(docker|containerd):\/\/[\da-f]{64}/g, 'CONTAINER'],
  [/\b[\da-f]{64}\b/g, 'ID'],
  [/\d{4}-\d\d-\d\dT[\d:]{8}\.\d{9}(Z|[+-][\d:]{5})/g, 'NANOTIME'],
  [/(?!1970)\d{4}-\d\d-\d\dT[\d:]{8}Z/g, 'TIME'],
  [/\.\.\d{4}(_\d\d){5}\.\d+/g, '..TIME'],
  [/10\.2[45]\d\.\d+\.\d+/g, 'POD-IP'],
  [/\b172\.\d+\.\d+\.\d+/g, 'NODE-IP'],
  [/\b10\.(9[6-9]|1[01]\d)\.(?!0\.10?\b)\d+\.\d+/g, 'SERVICE-IP'],
  [/(-IP):[3-6]\d{4}\b/g, '$1:PORT'],
  [/\/proc\/self\/fd\/\d+/g, '/proc/self/fd/N'],
  [/kube-api-access-\w{5}/g, 'kube-api-access'],
  [/, used: \d+/g, ', used: BY-OTHER-PODS'],
  [/current usage \(\d+\)/g, 'current usage (BYTES)'],
  // Whether upstream has measured the pod's own usage yet depends on timing.
  [/\[attempting to set pod memory limit \(\d+\) below current usage \(BYTES\), (.*?)\]/g, '$1'],
  [/(capacity: memory, requested: \d+, capacity: )\d+/g, '$1BYTES'],
  [/kube-(probe|lifecycle)\/1\.\d+/g, 'kube-$1/VERSION'],
];

const masked = (text: string): string => variable.reduce((old, [pattern, word]) => old.replace(pattern, word), text);

/**
 * The differences, worded alike for equal causes so that the report can group them.
 * @param without a translation to leave out
 */
export function differencesOf(theirs: Observation, ours: Observation, without?: Translation): readonly string[] {
  const observed: Pair = { official: theirs, wherry: ours };
  const { official, wherry } = translations.reduce((pair, one) => (one === without ? pair : one.apply(pair)), observed);
  const outputs = [...new Set([...Object.keys(official.output), ...Object.keys(wherry.output)])];
  return [
    ...(official.unmet === undefined ? [] : [`official timed out waiting for ${JSON.stringify(official.unmet)}`]),
    ...(wherry.unmet === undefined ? [] : [`wherry timed out waiting for ${JSON.stringify(wherry.unmet)}`]),
    ...new Set(
      statusesOf(official).flatMap((status, at) => compare(status, statusesOf(wherry)[at] ?? status, 'status')),
    ),
    ...compareEvents({ official, wherry }, observed),
    ...outputs.flatMap((name) =>
      compareOutput(name, masked(official.output[name] ?? ''), masked(wherry.output[name] ?? '')),
    ),
  ];
}

/** Gives both values in full, since an accepted difference is exact. */
function compare(official: unknown, wherry: unknown, path: string): readonly string[] {
  if (JSON.stringify(official) === JSON.stringify(wherry)) {
    return [];
  }
  if (Array.isArray(official) && Array.isArray(wherry) && official.length === wherry.length) {
    return official.flatMap((item, at) => compare(item, wherry[at], `${path}[]`));
  }
  if (isObject(official) && isObject(wherry)) {
    return Object.keys({ ...official, ...wherry }).flatMap((name) =>
      compare(official[name], wherry[name], `${path}.${name}`),
    );
  }
  return [`${path}: official ${JSON.stringify(official) ?? 'nothing'} | wherry ${JSON.stringify(wherry) ?? 'nothing'}`];
}

const statusesOf = ({ earlier = [], status }: Observation): readonly unknown[] => [...earlier, status].map(comparable);

/** Conditions by their type, so that a difference names it. */
function comparable(status: Observation['status']): unknown {
  const { conditions = [], ...rest } = JSON.parse(sortedJson(status), (_, value) =>
    typeof value === 'string' ? masked(value) : value,
  );
  const types = (conditions as { type: string }[]).map(({ type }) => type);
  return { ...rest, ...Object.fromEntries(types.map((type, at) => [type, conditions[at]])), conditions: types.join() };
}

/** client-go's spam filter lets this many events of one type through for an object. */
const eventBurst = 25;

/**
 * In a long series of changes a kubelet drops the events beyond the burst, and which ones depends on timing. So a side
 * may lack an event once that many are due. The official kubelet's count decides that, never what Wherry repeats.
 */
function compareEvents({ official, wherry }: Pair, observed: Pair): readonly string[] {
  const isSeries = (official.earlier ?? []).length > 0;
  const sentOf = (type: string) =>
    observed.official.events.filter((event) => event.type === type).reduce((sum, { count = 1 }) => sum + count, 0);
  const only = (
    side: string,
    these: readonly PodEvent[],
    those: readonly PodEvent[],
    dueOf: (type: string) => number,
  ) => {
    const certain = these.filter(({ type }) => !isSeries || dueOf(type) < eventBurst);
    return [...new Set(certain.map(eventLine)).difference(new Set(those.map(eventLine)))].map(
      (line) => `event only ${side}: ${line}`,
    );
  };
  return [
    ...only('official', official.events, wherry.events, sentOf),
    ...only('wherry', wherry.events, official.events, sentOf),
  ];
}

/** How often an event was repeated depends on timing. */
const eventLine = ({ type, reason, involvedObject, message, source }: PodEvent): string =>
  masked(
    `${type} ${reason} ${involvedObject.fieldPath ?? 'pod'} by ${source['component']}@${source['host']}: ${JSON.stringify(message)}`,
  );

function compareOutput(name: string, official: string, wherry: string): readonly string[] {
  if (official === wherry) {
    return [];
  }
  const lines = (text: string) =>
    text
      .split(/(?<=\n)/)
      .map((line) => JSON.stringify(line).replace(/(.)\1{40,}/g, (run, one) => `${one}×${run.length}`));
  const found = onlyOnOneSide(`output ${name.slice(0, 30)}`, lines(official), lines(wherry));
  return found.length > 0 ? found : [`output ${name}: the same lines in another order or number`];
}

function onlyOnOneSide(what: string, official: readonly string[], wherry: readonly string[]): readonly string[] {
  const only = (side: string, these: readonly string[], those: readonly string[]) =>
    [...new Set(these).difference(new Set(those))].map((line) => `${what} only ${side}: ${line}`);
  return [...only('official', official, wherry), ...only('wherry', wherry, official)];
}
