import {
  type ApiObject,
  type EndpointSlice,
  type NetworkPolicy,
  type Node,
  type Pod,
  type Resource,
  resources,
  type Service,
} from '@wherry/api';
import { type Informer, InformerCache } from '@wherry/client';
import { Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { BY_SERVICE } from '../sync/service-proxy.ts';
import { NetworkPolicies } from './network-policies.ts';
import { POLICY_TABLES } from './plan/policy-table.ts';
import { NO_TABLE, type TableContent } from './plan/table-content.ts';

const cacheOf = <T extends ApiObject>() => new InformerCache<T>({ [BY_SERVICE]: () => [] }, (object) => object);

let clock: VirtualClock;
let scope: Scope;
let caches: Map<string, InformerCache<ApiObject>>;
let applied: TableContent[];
let failures: number;

beforeEach(async () => {
  clock = new VirtualClock();
  scope = new Scope('test', silentLogger);
  caches = new Map();
  applied = [];
  failures = 0;
  const known = <T extends ApiObject>() => {
    const cache = cacheOf<T>();
    cache.replace([], '1');
    return cache;
  };
  const informer = <T extends ApiObject>({ resource }: Resource<T>): Informer<T> => {
    const cache = cacheOf<T>();
    caches.set(resource, cache as unknown as InformerCache<ApiObject>);
    return cache;
  };
  new NetworkPolicies({
    informers: { informer },
    services: known<Service>(),
    slices: known<EndpointSlice>(),
    nodes: known<Node>(),
    nodeName: 'n1',
    tables: {
      apply: async (wanted) => {
        if (failures-- > 0) {
          throw new Error('nft says no');
        }
        return applied.push(wanted.get(POLICY_TABLES.IPv4) ?? NO_TABLE);
      },
      isIntact: async () => true,
    },
    families: () => new Set(['IPv4']),
    checkPeriodMs: 30_000,
    clock,
    logger: silentLogger,
  }).run(scope);
});
afterEach(() => scope.close());

const policy: NetworkPolicy = { metadata: { name: 'p', namespace: 'ns', uid: 'p' }, spec: { podSelector: {} } };
const pod = (resourceVersion: string, ip: string): Pod => ({
  metadata: { name: 'a', namespace: 'ns', uid: 'a', resourceVersion },
  spec: { nodeName: 'n1', containers: [] },
  status: { podIP: ip },
});
const isolated = () => [...(applied.at(-1)?.sets.get('ingress')?.elements.keys() ?? [])];

it('watches pods only once a policy exists, and ignores changes that affect no policy', async () => {
  caches.get(resources.networkpolicies.resource)?.replace([], '1');
  await clock.advance(0);
  expect([applied.length, applied[0]?.sets.size, caches.has('pods')]).toEqual([1, 0, false]);
  caches.get('networkpolicies')?.upsert(policy);
  caches.get('pods')?.replace([pod('1', '10.0.0.1')], '1');
  caches.get('namespaces')?.replace([], '1');
  await clock.advance(0);
  expect(isolated()).toEqual(['10.0.0.1']);
  const before = applied.length;
  caches.get('pods')?.upsert(pod('2', '10.0.0.1'));
  await clock.advance(0);
  expect(applied.length).toBe(before);
  caches.get('pods')?.upsert(pod('3', '10.0.0.2'));
  await clock.advance(0);
  expect(isolated()).toEqual(['10.0.0.2']);
});

it('retries after a failure', async () => {
  failures = 1;
  caches.get('networkpolicies')?.replace([], '1');
  await clock.advance(0);
  expect(applied).toHaveLength(0);
  await clock.advance(100);
  expect(applied).toHaveLength(1);
});
