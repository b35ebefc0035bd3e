// The details of one object or daemon.
import { allContainers, type Pod, qualified, resources } from '@wherry/api';
import { objectPath, readBody, toYaml, withTimeout } from '@wherry/client';
import { isObject, messageOf } from '@wherry/formats';
import { Refused } from '../cluster/console-host.ts';
import { describeChange, hasHistory, subjectOf } from '../objects/journal.ts';
import { byKey, some } from '../objects/lists.ts';
import { dependents } from '../objects/map.ts';
import { keyOf, type ObjectRecord, type Objects, presentable } from '../objects/record.ts';
import { yamlDiff, yamlOf } from '../objects/yaml-diff.ts';
import type { Item, ObjectView, Section, Some } from '../view/view.ts';
import type { Monitor } from './monitor.ts';

const ITEMS_MAX = 200;
const CHANGES_MAX = 15;
const LOG_CONTAINERS_MAX = 4;
const LOG_LINES = 200;
const LOG_BYTES_MAX = 256 << 10;
const REQUEST_MS_MAX = 10_000;

const objectsAt = async ({ objects }: Monitor, revision: number | undefined): Promise<Objects> =>
  revision === undefined ? objects.journal.latest : objects.at(revision);

/** The objects whose kind, namespace, name or status contain every word. Events are found only by asking for them. */
export async function search(monitor: Monitor, query: string, revision?: number): Promise<Some> {
  const words = query.toLowerCase().split(/\s+/);
  const hidden = words.some((word) => /^events?$/.test(word)) ? undefined : 'Event';
  const found = [...(await objectsAt(monitor, revision)).values()]
    .map(({ item }) => item)
    .filter(({ key, kind, status }) => {
      const text = `${kind} ${key} ${status}`.toLowerCase();
      return kind !== hidden && words.every((word) => text.includes(word));
    });
  // The user's own objects come before the hundreds that every cluster has.
  const isOwn = ({ namespace }: { readonly namespace: string }) => Number(/^(?!kube-)./.test(namespace));
  return some(
    found.sort((a, b) => isOwn(b) - isOwn(a) || byKey(a, b)),
    ITEMS_MAX,
  );
}

/** The object's current version, or else its last. */
function lastKnown({ objects: { journal } }: Monitor, key: string): ObjectRecord {
  const record = journal.latest.get(key) ?? journal.changes.findLast(({ before }) => before?.item.key === key)?.before;
  if (record === undefined) {
    throw new Refused(404, `The console knows no object ${key}.`);
  }
  return record;
}

export async function inspect(monitor: Monitor, key: string, revision?: number): Promise<ObjectView> {
  const objects = await objectsAt(monitor, revision);
  const { latest, changes } = monitor.objects.journal;
  const record = objects.get(key) ?? lastKnown(monitor, key);
  const all = [...objects.values()];
  const owner = all.filter(({ uid }) => uid === record.parent);
  const node = objects.get(keyOf('nodes', '', record.node ?? '')) ?? [];
  // A kubelet gives its node's name as the UID of its events.
  const uids = [record.uid, ...(key.startsWith('nodes/') ? [record.item.name] : [])];
  const events = [...latest.values()].filter(({ item, parent = '' }) => item.kind === 'Event' && uids.includes(parent));
  const own = changes.filter((each) => subjectOf(each).item.key === key && each.revision <= (revision ?? Infinity));
  const shown = own.slice(-CHANGES_MAX).map((change) => {
    const atMs = monitor.objects.times.timeOf(change.revision);
    return { ...describeChange(change), diff: yamlDiff(change.before, change.after), ...(atMs && { atMs }) };
  });
  return {
    item: record.item,
    ...(!objects.has(key) && { note: absence(record, revision) }),
    stale: monitor.isStale([qualified(record.resource)], revision !== undefined),
    yaml: yamlOf(record),
    changes: { items: shown.reverse(), total: own.length },
    ...(revision !== undefined &&
      hasHistory(record.resource) && { diffToNow: yamlDiff(objects.get(key), latest.get(key)) }),
    events: events
      .sort((a, b) => b.revision - a.revision)
      .slice(0, ITEMS_MAX)
      .map(({ item }) => item),
    related: some(
      [owner, node, dependents(record, objects)].flat().map(({ item }) => item),
      ITEMS_MAX,
    ),
  };
}

function absence({ resource, item }: ObjectRecord, revision: number | undefined): string {
  if (revision === undefined) {
    return 'It has been deleted. This is its last version.';
  }
  const why = hasHistory(resource) ? `It did not exist at revision ${revision}` : `No history of ${item.kind}s is kept`;
  return `${why}. This is its latest version.`;
}

/** The logs of a pod's containers, of a node's kubelet or of an owner's first pods, and the daemons' lines about it. */
export async function logs(monitor: Monitor, key: string): Promise<readonly Section[]> {
  const record = lastKnown(monitor, key);
  const { resource } = record.resource;
  const { name, namespace } = record.item;
  const isNode = key.startsWith('nodes/');
  const pods = isNode ? [] : [record, ...dependents(record, monitor.objects.journal.latest)];
  const containers = pods
    .filter(({ item }) => item.key.startsWith('pods/'))
    .slice(0, LOG_CONTAINERS_MAX)
    .flatMap(({ item, json }) => allContainers((JSON.parse(json) as Pod).spec).map((each) => ({ item, each })));
  const sections = containers.slice(0, LOG_CONTAINERS_MAX).map(async ({ item, each }) => {
    const text = await podLog(monitor, item, each.name ?? '').catch(
      (error: unknown) => `Cannot read this log: ${messageOf(error)}`,
    );
    return { title: `${item.name}, container ${each.name}`, text };
  });
  const daemons = monitor.daemons.samples.last?.daemons ?? [];
  const kubelets = daemons.filter(({ kind, node }) => isNode && kind === 'kubelet' && node === name);
  const path = [resource, namespace, name].filter((part) => part !== '').join('/');
  const lines = monitor.daemons.activity
    .find(({ objects = [] }) => objects.includes(path))
    .slice(-LOG_LINES)
    .map(({ atMs, lane, text }) => `${new Date(atMs).toISOString().slice(11, 23)} ${lane}: ${text}`);
  return [
    ...(await Promise.all([...sections, ...kubelets.map((kubelet) => daemonLog(monitor, kubelet.name))])),
    { title: 'What the daemons logged about it', text: lines.join('\n') },
  ];
}

export async function daemonLog({ cluster }: Monitor, daemon: string, untilMs?: number): Promise<Section> {
  const until = untilMs === undefined ? '' : `, until ${new Date(untilMs).toISOString().slice(11, 19)} UTC`;
  const lines = (await cluster.daemonLog(daemon, untilMs)).split('\n');
  return { title: `Log of ${daemon}${until}`, text: lines.map(readable).join('\n') };
}

/** Shortens a JSON log record to its time, message and fields. Other lines stay as they are. */
function readable(line: string): string {
  let record: unknown;
  try {
    record = JSON.parse(line);
  } catch {
    return line;
  }
  if (!isObject(record) || typeof record['time'] !== 'string') {
    return line;
  }
  const { time, msg, level: _, monotonicUs: __, component: ___, ...fields } = record;
  // An error's stack would fill the panel.
  const brief = isObject(fields['err']) ? { ...fields, err: fields['err']['message'] } : fields;
  const rest = Object.entries(brief).map(([name, value]) => ` ${name}=${JSON.stringify(value)}`);
  return `${time.slice(11, 23)} ${msg}${rest.join('')}`;
}

export async function why(monitor: Monitor, key: string): Promise<Section> {
  const { resource, json } = lastKnown(monitor, key);
  const isServed = monitor.objects.outage === undefined && monitor.objects.journal.latest.has(key);
  return { title: 'wherry why', text: await monitor.cluster.why(resource, JSON.parse(json), isServed) };
}

/** Reads a Secret with its values, which the console does not keep. */
export async function revealSecret(monitor: Monitor, key: string): Promise<Section> {
  const { resource, item } = lastKnown(monitor, key);
  const secret = await withTimeout(monitor.clock, REQUEST_MS_MAX, (signal) =>
    monitor.client.get(resource, item.name, { namespace: item.namespace, signal }),
  );
  return { title: 'The current version, with its values', text: toYaml(presentable(resource, secret)) };
}

/**
 * Deletes this pod, and not a later one of its name.
 * @param force with no grace period
 */
export async function deletePod(monitor: Monitor, key: string, force: boolean): Promise<void> {
  const { item, uid } = lastKnown(monitor, key);
  const options = { namespace: item.namespace, preconditions: { uid }, ...(force && { gracePeriodSeconds: 0 }) };
  await withTimeout(monitor.clock, REQUEST_MS_MAX, (signal) =>
    monitor.client.delete(resources.pods, item.name, { ...options, signal }),
  );
}

async function podLog({ host, client, clock }: Monitor, pod: Item, container: string): Promise<string> {
  if (host.podLog !== undefined) {
    return host.podLog(pod, container, LOG_LINES);
  }
  const query = `container=${encodeURIComponent(container)}&tailLines=${LOG_LINES}&limitBytes=${LOG_BYTES_MAX}`;
  const path = `${objectPath(resources.pods, pod.name, pod.namespace, 'log')}?${query}`;
  return withTimeout(clock, REQUEST_MS_MAX, async (signal) =>
    new TextDecoder().decode(await readBody(await client.raw({ method: 'GET', path, signal }))),
  );
}
