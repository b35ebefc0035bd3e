import { parseYaml } from '@wherry/client';
import { EVENT_ALIAS, EVENT_MAPPING, EVENT_POP, EVENT_SCALAR, EVENT_SEQUENCE, type Event } from 'js-yaml';

/**
 * The line on which a part of a YAML text stands, counted from 1.
 * @param path of names and indexes; where it leads nowhere, its last part that exists counts
 */
export function lineOf(given: string, path: readonly (string | number)[]): number {
  const { text, events } = parseYaml(given);
  let next = events.findIndex(({ type }) => isNode(type));
  let position = next === -1 ? 0 : startOf(events[next]);
  for (const part of path) {
    const found = child(text, events, next, part);
    if (found === undefined) break;
    next = found.value;
    position = found.position;
  }
  return text.slice(0, position).split('\n').length;
}

type Events = readonly Event[];

const isNode = (type: number): boolean =>
  type === EVENT_MAPPING || type === EVENT_SEQUENCE || type === EVENT_SCALAR || type === EVENT_ALIAS;

function startOf(event: Events[number] | undefined): number {
  if (event === undefined) return 0;
  if ('start' in event) return event.start;
  return 'valueStart' in event ? event.valueStart : 0;
}

/** Of a mapping the value by its key, whose place is the key's; of a sequence the item. */
function child(text: string, events: Events, at: number, part: string | number) {
  const isMapping = events[at]?.type === EVENT_MAPPING;
  if (!isMapping && events[at]?.type !== EVENT_SEQUENCE) return undefined;
  let index = 0;
  for (let next = at + 1; events[next] !== undefined && events[next]?.type !== EVENT_POP; index++) {
    const value = isMapping ? after(events, next) : next;
    const key = events[next];
    const name =
      isMapping && key !== undefined && 'valueStart' in key ? text.slice(key.valueStart, key.valueEnd) : index;
    if (name === part) return { value, position: startOf(events[next]) };
    next = after(events, value);
  }
  return undefined;
}

/** Index of what follows a node with all that is in it. */
function after(events: Events, at: number): number {
  let depth = 0;
  for (let next = at; next < events.length; next++) {
    const type = events[next]?.type;
    if (type === EVENT_MAPPING || type === EVENT_SEQUENCE) depth++;
    else if (type === EVENT_POP) depth--;
    if (depth === 0) return next + 1;
  }
  return events.length;
}
