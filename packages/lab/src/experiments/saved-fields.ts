// The fields of a step in which `{{name}}` stands for a value that an earlier step has saved.
import type { Condition, NodeChoice, Step } from './experiment.ts';

/** What to do with each kind of field. */
export interface FieldMap {
  text(text: string): string;
  /** Maps a field that holds a regular expression. */
  pattern(pattern: string): string;
  /** Maps an object, which may hold the templates of other programs. */
  object<T extends object>(object: T): T;
}

/** The steps in the branches of a `parallel` step stay as they are. */
export function mapSavedFields(step: Step, map: FieldMap): Step {
  switch (step.kind) {
    case 'fault': {
      const request = { ...step.request, targets: step.request.targets.map(map.text) };
      return { ...step, request, ...(step.nodes && { nodes: mapSelector(step.nodes, map) }) };
    }
    case 'drain':
      return mapSelector(step, map);
    case 'apply':
      return { ...step, objects: step.objects.map(map.object) };
    case 'run': {
      const { command, matches } = step;
      return { ...step, command: map.text(command), ...(matches !== undefined && { matches: map.pattern(matches) }) };
    }
    case 'clients':
      return { ...step, request: mapKeys(step.request, ['path', 'user'], map.text) };
    case 'traffic':
      return { ...step, service: map.text(step.service) };
    case 'delete':
      return { ...step, object: map.text(step.object) };
    case 'until':
    case 'assert':
      return { ...step, condition: mapCondition(step.condition, map) };
    default:
      return step;
  }
}

const mapSelector = <T extends NodeChoice>(choice: T, map: FieldMap): T => mapKeys(choice, ['selector'], map.text);

const textKeys = [
  'daemon',
  'node',
  'pods',
  'namespace',
  'onNode',
  'notOnNode',
  'settled',
  'endpoints',
  'object',
  'run',
];

function mapCondition(condition: Condition, map: FieldMap): Condition {
  const mapped = mapKeys(mapKeys(condition, textKeys, map.text), ['matches', 'event'], map.pattern);
  return mapped.kind === 'object' && mapped.contains ? { ...mapped, contains: map.object(mapped.contains) } : mapped;
}

function mapKeys<T extends object>(object: T, keys: readonly string[], map: (text: string) => string): T {
  const entries = Object.entries(object).map(([key, value]) => [key, keys.includes(key) ? map(value) : value]);
  return Object.fromEntries(entries);
}
