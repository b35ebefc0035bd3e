import { compare } from '../oracle/differences.ts';
import { mountStages, newerMessages } from './accepted.ts';
import { type Observation, sortedJson } from './observe.ts';

/** Values that always differ between two nodes: names, addresses, ids and times. */
const variable: readonly (readonly [RegExp, string])[] = [
  [/(node|pods)-[12]\b/g, '$1-N'],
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
  [/kube-api-access-\w{5}/g, 'kube-api-access'],
  [/, used: \d+/g, ', used: BY-OTHER-PODS'],
  // v1.35 added it to the events of a resize.
  [/,\\"generation\\":\d+/g, ''],
  [/current usage \(\d+\)/g, 'current usage (BYTES)'],
  [/kube-(probe|lifecycle)\/1\.\d+/g, 'kube-$1/VERSION'],
];

const masked = (text: string): string => variable.reduce((old, [pattern, word]) => old.replace(pattern, word), text);

/** The differences, worded alike for equal causes so that the report can group them. */
export function differencesOf(official: Observation, wherry: Observation): readonly string[] {
  const outputs = [...new Set([...Object.keys(official.output), ...Object.keys(wherry.output)])];
  const cut = new Set(official.earlier?.length ? [...cutTypes(official), ...cutTypes(wherry)] : []);
  return [
    ...(official.unmet === undefined ? [] : [`official timed out waiting for ${JSON.stringify(official.unmet)}`]),
    ...(wherry.unmet === undefined ? [] : [`wherry timed out waiting for ${JSON.stringify(wherry.unmet)}`]),
    ...new Set(
      statusesOf(official).flatMap((status, at) => compare(status, statusesOf(wherry)[at] ?? status, 'status')),
    ),
    ...onlyOnOneSide('event', eventsOf(withNewerMessages(official), cut), eventsOf(wherry, cut)),
    ...outputs.flatMap((name) =>
      compareOutput(name, masked(official.output[name] ?? ''), masked(withoutReturns(wherry.output[name] ?? ''))),
    ),
  ];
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

/** The types of which some events may have been dropped in a long series of changes. Which ones depends on timing. */
const cutTypes = ({ events }: Observation): readonly string[] =>
  [...Map.groupBy(events, ({ type }) => type)].flatMap(([type, ofType]) =>
    ofType.reduce((sum, { count = 1 }) => sum + count, 0) >= eventBurst ? type : [],
  );

/** How often an event was repeated depends on timing. */
const eventsOf = ({ events }: Observation, cut: ReadonlySet<string>): readonly string[] =>
  events
    .filter(({ type }) => !cut.has(type))
    .map(({ type, reason, involvedObject, message, source }) =>
      masked(
        `${type} ${reason} ${involvedObject.fieldPath ?? 'pod'} by ${source['component']}@${source['host']}: ${JSON.stringify(message.replace(mountStages, 'MOUNT FAILED: '))}`,
      ),
    );

function compareOutput(name: string, official: string, wherry: string): readonly string[] {
  if (official === wherry) return [];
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

function withNewerMessages(observation: Observation): Observation {
  const renewed = (text: string) => newerMessages.reduce((old, [words, newer]) => old.replace(words, newer), text);
  return { ...observation, events: observation.events.map((event) => ({ ...event, message: renewed(event.message) })) };
}

/** containerd drops a carriage return at the end of a line of the log. Wherry keeps every byte. */
const withoutReturns = (log: string): string => log.replaceAll('\r\n', '\n');
