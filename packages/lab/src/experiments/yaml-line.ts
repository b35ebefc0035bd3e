import { parseYaml } from '@wherry/client';
import { EVENT_ALIAS, EVENT_MAPPING, EVENT_POP, EVENT_SCALAR, EVENT_SEQUENCE, type Event } from 'js-yaml';

/**
 * The 1-based line of a node in a YAML document.
 * @param path keys and indexes; if the node does not exist, its closest ancestor is used
 */
export function lineOf(source: string, path: readonly (string | number)[]): number {
  const { text, events } = parseYaml(source);
  let next = events.findIndex(({ type }) => isNode(type));
  let position = next === -1 ? 0 : startOf(events[next]);
  for (const part of path) {
    const found = child(text, events, next, part);
    if (found === undefined) {
      break;
    }
    next = found.value;
    position = found.position;
  }
  return text.slice(0, position).split('\n').length;
}

type Events = readonly Event[];

const isNode = (type: number): boolean =>
  type === EVENT_MAPPING || type === EVENT_SEQUENCE || type === EVENT_SCALAR || type === EVENT_ALIAS;

function startOf(event: Events[number] | undefined): number {
  if (event === undefined) {
    return 0;
  }
  if ('start' in event) {
    return event.start;
  }
  return 'valueStart' in event ? event.valueStart : 0;
}

/** Finds a mapping's value by key (positioned at the key), or a sequence's item by index. */
function child(text: string, events: Events, at: number, part: string | number) {
  const isMapping = events[at]?.type === EVENT_MAPPING;
  if (!isMapping && events[at]?.type !== EVENT_SEQUENCE) {
    return undefined;
  }
  let index = 0;
  for (let next = at + 1; events[next] !== undefined && events[next]?.type !== EVENT_POP; index++) {
    const value = isMapping ? skipNode(events, next) : next;
    const key = events[next];
    const name =
      isMapping && key !== undefined && 'valueStart' in key ? text.slice(key.valueStart, key.valueEnd) : index;
    if (name === part) {
      return { value, position: startOf(events[next]) };
    }
    next = skipNode(events, value);
  }
  return undefined;
}

/** Index of the first event after a node and its descendants. */
function skipNode(events: Events, at: number): number {
  let depth = 0;
  for (let next = at; next < events.length; next++) {
    const type = events[next]?.type;
    if (type === EVENT_MAPPING || type === EVENT_SEQUENCE) {
      depth++;
    } else if (type === EVENT_POP) {
      depth--;
    }
    if (depth === 0) {
      return next + 1;
    }
  }
  return events.length;
}
