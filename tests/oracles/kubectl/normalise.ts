import { goJson, withSortedKeys } from '@wherry/formats';

/** What differs between any two runs. Times in 2020 come from `files`, and stay. */
const varying: readonly (readonly [RegExp, string])[] = [
  [/\b(?!2020)\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-][\d:]+)/g, 'TIME'],
  [/\w{3}, \d\d \w{3} (?!2020)\d{4} [\d:]+ [+-]\d{4}/g, 'TIME'],
  [/\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b/g, 'UID'],
  [/(resourceVersion\\?"?: ?\\?")\d+/g, '$1VERSION'],
  [/\b10\.(9[6-9]|1[01]\d)\.\d+\.\d+ */g, 'CLUSTER_IP'],
  [/\b3[0-2]\d{3}\b(?<!30080)/g, '30000'],
  [/(debugger-(node-.-)?|generated-)[a-z\d]{5}\b/g, '$1RANDOM'],
  [/eyJ[\w-]+\.[\w-]+\.[\w-]+/g, 'TOKEN'],
  [/(?<= )\d+s\b */g, 'AGE '],
];

/** The differences of docs/reference/differences.md that most cases would show. */
const documented: readonly (readonly [RegExp, string])[] = [
  [/\bwherry\b(?!-test)/g, 'kubectl'],
  [/ deleted from \S+ namespace/g, ' deleted'],
];

export function normalise(text: string): string {
  return [...varying, ...documented].reduce((result, [pattern, name]) => result.replace(pattern, name), text);
}

/** kubectl writes the keys of a generated object in the order of Go's struct, which starts with `kind`. */
export function normaliseOutput(text: string): string {
  return normalise(text).replace(/^\{\n +"kind".*?^\}$/gms, (json) => goJson(JSON.parse(json), 4));
}

function sortLastApplied(annotations): void {
  const key = 'kubectl.kubernetes.io/last-applied-configuration';
  if (!annotations?.[key]?.startsWith('{"kind"')) {
    return;
  }
  const object = JSON.parse(annotations[key]);
  annotations[key] = `${goJson({ ...object, metadata: { annotations: {}, ...object.metadata } })}\n`;
}

/** The server sorts managedFields by their times, which have whole seconds. */
export function normaliseObjects(objects: Record<string, { metadata }>): unknown {
  const result = JSON.parse(normalise(JSON.stringify(objects)));
  const keyOf = ({ manager, operation, subresource }) => [manager, operation, subresource].join();
  for (const { metadata } of Object.values(result)) {
    metadata.managedFields?.sort((a, b) => keyOf(a).localeCompare(keyOf(b), 'en'));
    sortLastApplied(metadata.annotations);
  }
  return withSortedKeys(result);
}
