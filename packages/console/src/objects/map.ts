import type { Endpoint, ObjectMap } from '../view/view.ts';
import { type Change, subjectOf } from './journal.ts';
import { byKey, some } from './lists.ts';
import { namespacesOf } from './namespaces.ts';
import type { ObjectRecord, Objects } from './record.ts';
import { workloadsOf } from './workloads.ts';

/** More nodes than this are drawn as cells, without their pods. */
const NODE_CARDS_MAX = 12;
const PODS_MAX = 110;
const SERVICES_MAX = 24;
const ENDPOINTS_MAX = 30;
/** Part of every experiment's background load. It comes and goes all the time, and never runs. */
const LABS_POD = 'pods/wherry-lab/changing';

const isShown = ({ item }: ObjectRecord): boolean => item.key !== LABS_POD;

/**
 * Nodes, pods, Services and workloads, in a size that does not grow with the number of pods.
 * @param deleted pods that were deleted a moment ago, the latest last
 */
export function objectMap(objects: Objects, deleted: readonly ObjectRecord[] = []): ObjectMap {
  const byType = Map.groupBy(objects.values(), ({ resource }) => resource.group || resource.resource);
  const items = (records: readonly ObjectRecord[] = []) => records.map(({ item }) => item).sort(byKey);
  const shown = byType.get('pods')?.filter(isShown) ?? [];
  const pods = Map.groupBy(shown, ({ node }) => node ?? '');
  const slices = Map.groupBy(byType.get('discovery.k8s.io') ?? [], ({ slice }) => slice?.service);
  const nodes = items(byType.get('nodes'));
  const dense = nodes.length > NODE_CARDS_MAX;
  const services = some(items(byType.get('services')), SERVICES_MAX);
  return {
    dense,
    ...workloadsOf([...objects.values()].filter(isShown), deleted.filter(isShown)),
    namespaces: namespacesOf([...objects.values()]),
    nodes: nodes.map((node) => {
      const own = pods.get(node.name) ?? [];
      const unready = own.filter(({ item }) => item.tone === 'busy' || item.tone === 'bad').length;
      return { ...node, unready, pods: dense ? { items: [], total: own.length } : some(items(own), PODS_MAX) };
    }),
    unscheduled: some(items(pods.get('')), PODS_MAX),
    services: {
      ...services,
      items: services.items.map((service) => {
        const endpoints = endpointsOf(slices.get(service.key) ?? []);
        const ready = endpoints.filter((endpoint) => endpoint.ready).length;
        // A Service with a selector always has a slice. Others, such as kube-dns without nodes, may need none.
        const isIdle = !slices.has(service.key) || service.status.startsWith('ExternalName');
        const toneWithoutEndpoints = isIdle ? 'idle' : 'bad';
        const tone = ready > 0 ? 'good' : toneWithoutEndpoints;
        return { ...service, tone, ready, endpoints: some(endpoints, ENDPOINTS_MAX) };
      }),
    },
  };
}

/** The resources whose watches show within seconds if they are stuck, and whose changes are news. */
export const mapped: readonly string[] = ['pods', 'nodes', 'services', 'endpointslices.discovery.k8s.io'];

/** A sentence about a change, if the map shows it. */
export function mapChange(change: Change): string | undefined {
  const { before, after } = change;
  const { item, node, slice } = subjectOf(change);
  const look = (record?: ObjectRecord) => record && JSON.stringify([record.item.status, record.node, record.slice]);
  if (!mapped.some((type) => item.key.startsWith(`${type}/`)) || look(before) === look(after)) {
    return undefined;
  }
  if (item.key === LABS_POD) {
    return undefined;
  }
  if (slice !== undefined) {
    return `The endpoints of Service ${slice.service.split('/')[2]} have changed`;
  }
  if (after === undefined) {
    return `${item.kind} ${item.name} is gone`;
  }
  const place = node === undefined ? '' : ` on ${node}`;
  return `${item.kind} ${item.name} is ${item.status}${place}`;
}

/** A pod of a dual-stack Service is in two slices, and counts once. */
function endpointsOf(slices: readonly ObjectRecord[]): readonly Endpoint[] {
  const all = slices.flatMap(({ slice }) => slice?.endpoints ?? []);
  return [...new Map(all.map((endpoint, index) => [endpoint.pod ?? index, endpoint])).values()];
}

/** What an object owns, directly or not; the pods of a node; the endpoints of a Service. */
export function dependents({ item, uid }: ObjectRecord, objects: Objects): readonly ObjectRecord[] {
  const all = [...objects.values()].filter(({ resource }) => resource.resource !== 'events');
  if (item.key.startsWith('nodes/')) {
    return all.filter(({ node }) => node === item.name);
  }
  const owned = all.filter(({ parent }) => parent === uid);
  const owners = new Set(owned.map((each) => each.uid));
  const selected = endpointsOf(owned).flatMap(({ pod = '' }) => objects.get(pod) ?? []);
  return [...owned, ...all.filter(({ parent = '' }) => owners.has(parent)), ...selected];
}
