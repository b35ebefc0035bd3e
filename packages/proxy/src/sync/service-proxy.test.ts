import { type EndpointSlice, type Node, SERVICE_NAME_LABEL, type Service, serviceKeyOf } from '@wherry/api';
import { InformerCache, type PlanRecord } from '@wherry/client';
import { createMetrics, Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { scrape } from '@wherry/daemon/testing';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Dataplane } from '../dataplane/dataplane.ts';
import type { RuleChange } from '../plan/difference.ts';
import { BY_SERVICE, ServiceProxy } from './service-proxy.ts';
import { createSyncMetrics } from './sync-metrics.ts';

const service: Service = {
  metadata: { namespace: 'shop', name: 'web', uid: 'u', resourceVersion: '1' },
  spec: { clusterIP: '10.96.0.5', ports: [{ port: 80 }] },
};

function slice(name: string, ...ips: string[]): EndpointSlice {
  return {
    metadata: {
      namespace: 'shop',
      name,
      uid: name,
      resourceVersion: ips.join(),
      labels: { [SERVICE_NAME_LABEL]: 'web' },
    },
    addressType: 'IPv4',
    ports: [{ port: 8080 }],
    endpoints: ips.map((ip) => ({ addresses: [ip] })),
  };
}

describe('ServiceProxy', () => {
  let clock: VirtualClock;
  let scope: Scope;
  let services: InformerCache<Service>;
  let slices: InformerCache<EndpointSlice>;
  let nodes: InformerCache<Node>;
  let health: Map<string, number | undefined>;
  let proxy: ServiceProxy;
  let calls: string[];
  let failures: number;
  let writeMs: number;
  let intact: boolean;
  let drainings: number;
  let metrics: ReturnType<typeof createMetrics>;
  let plans: PlanRecord[];
  let errors: string[];
  let during: () => void = () => undefined;

  beforeEach(({ task }) => {
    clock = new VirtualClock();
    scope = new Scope('test', silentLogger);
    services = new InformerCache<Service>({}, (object) => object);
    slices = new InformerCache<EndpointSlice>(
      { [BY_SERVICE]: (object) => [serviceKeyOf(object)].filter((key) => key !== undefined) },
      (object) => object,
    );
    nodes = new InformerCache<Node>({}, (object) => object);
    nodes.replace([], '1');
    health = new Map();
    calls = [];
    failures = 0;
    writeMs = 0;
    intact = true;
    drainings = 0;
    metrics = createMetrics();
    plans = [];
    errors = [];
    const attempt = async (what: string) => {
      calls.push(what);
      during();
      during = () => undefined;
      await (writeMs > 0 ? clock.sleep(writeMs) : Promise.resolve());
      if (failures-- > 0) {
        throw new Error('nft says no');
      }
    };
    const dataplane: Dataplane = {
      mode: 'nftables',
      resync: (rules) => attempt(`resync ${rules.length}`),
      apply: (changes: readonly RuleChange[]) => attempt(changes.map(({ why }) => why).join('; ')),
      isIntact: async () => intact,
      deleteDrainedEndpoints: async () => {
        drainings++;
      },
      unserved: () => [],
      close: async () => undefined,
      cleanUp: async () => undefined,
    };
    proxy = new ServiceProxy({
      services,
      slices,
      nodes,
      healthChecks: { update: (key, check) => void health.set(key, check?.localEndpoints.IPv4) },
      dataplane,
      nodeName: 'node-1',
      checkPeriodMs: 30_000,
      minSyncMs: task.name.includes('minimum sync period') ? 1_000 : 0,
      clock,
      logger: {
        ...silentLogger,
        info: ({ plan }) => plan && plans.push(plan as PlanRecord),
        error: (_, message) => errors.push(message),
      },
      metrics: createSyncMetrics(metrics),
    });
    proxy.run(scope);
  });
  afterEach(() => scope.close());

  const start = async () => {
    services.replace([service], '1');
    slices.replace([slice('a', '10.244.0.1')], '1');
    await clock.advance(0);
  };

  it('programs a change at once after a quiet time, and the next ones after the minimum sync period', async () => {
    await start();
    await clock.advance(2_000);
    slices.replace([slice('a', '10.244.0.2')], '2');
    await clock.advance(0);
    expect(calls.length).toBe(2);
    slices.replace([slice('a', '10.244.0.3')], '3');
    await clock.advance(500);
    slices.replace([slice('a', '10.244.0.4')], '4');
    await clock.advance(499);
    expect(calls.length).toBe(2);
    await clock.advance(1);
    expect(calls.length).toBe(3);
  });

  it('writes nothing before its caches have synced, then writes all rules', async () => {
    services.replace([service], '1');
    await clock.advance(1000);
    expect(calls).toEqual([]);
    expect(proxy.lastUpdatedMs).toBeUndefined();
    slices.replace([slice('a', '10.244.0.1')], '1');
    await clock.advance(0);
    expect(calls).toEqual(['resync 1']);
    expect(proxy.lastUpdatedMs).toBe(clock.now());
  });

  it('applies a change at once as a diff, and ignores changes that affect no rule', async () => {
    await start();
    slices.upsert(slice('a', '10.244.0.2'));
    await clock.advance(0);
    slices.upsert({ ...slice('a', '10.244.0.2'), metadata: { ...slice('a').metadata, resourceVersion: '9' } });
    await clock.advance(0);
    services.remove('shop/web');
    await clock.advance(0);
    expect(calls.slice(1)).toEqual([
      'endpoint 10.244.0.2:8080 added, endpoint 10.244.0.1:8080 removed',
      'service port shop/web:80/tcp is gone',
    ]);
  });

  it('has the seconds of each sync in its metrics, and the time of the last one that succeeded', async () => {
    writeMs = 250;
    await start();
    await clock.advance(250);
    const syncedAtSeconds = clock.now() / 1000;
    await clock.advance(5_000);
    failures = 1;
    slices.upsert(slice('a', '10.244.0.2'));
    await clock.advance(250);
    expect(await scrape(metrics)).toMatchObject({
      'kubeproxy_sync_proxy_rules_duration_seconds_sum{ip_family=IPv4}': 0.5,
      'kubeproxy_sync_full_proxy_rules_duration_seconds_sum{ip_family=IPv4}': 0.25,
      'kubeproxy_sync_proxy_rules_last_timestamp_seconds{ip_family=IPv4}': syncedAtSeconds,
      'kubeproxy_sync_proxy_rules_nftables_sync_failures_total{ip_family=IPv4}': 1,
    });
  });

  it.each(['iptables', 'ipvs'] as const)('counts a failure of %s as one of iptables-restore', async (mode) => {
    const own = createMetrics();
    createSyncMetrics(own, mode, () => ['IPv4', 'IPv6']).failed();
    expect(await scrape(own)).toEqual({
      'kubeproxy_sync_proxy_rules_iptables_restore_failures_total{ip_family=IPv4}': 1,
      'kubeproxy_sync_proxy_rules_iptables_restore_failures_total{ip_family=IPv6}': 1,
    });
  });

  it('measures the latency of each change once, and of none from before its start', async () => {
    const triggered = (name: string, ip: string, atMs: number) => {
      const annotations = { 'endpoints.kubernetes.io/last-change-trigger-time': new Date(atMs).toISOString() };
      return { ...slice(name, ip), metadata: { ...slice(name, ip).metadata, annotations } };
    };
    services.replace([service], '1');
    slices.replace([triggered('old', '10.244.0.1', clock.now() - 60_000)], '1');
    await clock.advance(5_000);
    slices.upsert(triggered('a', '10.244.0.2', clock.now() - 2_000));
    await clock.advance(5_000);
    slices.upsert(triggered('b', '10.244.0.3', clock.now() - 1_000));
    await clock.advance(0);
    expect(await metrics.registry.metrics()).toContain(
      'kubeproxy_network_programming_duration_seconds_sum{ip_family="IPv4"} 3\n',
    );
  });

  it('logs the versions that the rules were made from, not those that arrived while they were written', async () => {
    during = () => slices.upsert(slice('a', '10.244.0.2'));
    await start();
    expect(plans.map(({ inputs }) => inputs[1]?.resourceVersion)).toEqual(['10.244.0.1', '10.244.0.2']);
  });

  it('resyncs after a failure, with back-off', async () => {
    await start();
    failures = 2;
    slices.upsert(slice('a', '10.244.0.2'));
    await clock.advance(99);
    expect(proxy.oldestWaitMs).toBe(99);
    await clock.advance(1);
    await clock.advance(200);
    expect(calls.slice(2)).toEqual(['resync 1', 'resync 1']);
    expect(proxy.oldestWaitMs).toBe(0);
  });

  it('reports the error while resyncs fail too', async () => {
    await start();
    failures = 2;
    slices.upsert(slice('a', '10.244.0.2'));
    const problems = [];
    for (const ms of [0, 100, 200]) {
      await clock.advance(ms);
      problems.push(proxy.problem);
    }
    expect(problems).toEqual([undefined, 'nft says no', undefined]);
    expect(errors).toEqual(['nftables sync failed']);
  });

  it('resyncs on request, also during a resync', async () => {
    services.replace([service], '1');
    slices.replace([slice('a', '10.244.0.1')], '1');
    during = () => proxy.requestResync();
    await clock.advance(0);
    expect(calls).toEqual(['resync 1', 'resync 1']);
  });

  it('restores rules that another program flushed', async () => {
    await start();
    await clock.advance(30_000);
    expect(calls).toHaveLength(1);
    intact = false;
    await clock.advance(30_000);
    expect(calls).toEqual(['resync 1', 'resync 1']);
  });

  it('deletes drained endpoints at each check', async () => {
    await start();
    expect(drainings).toBe(0);
    await clock.advance(30_000);
    expect(drainings).toBeGreaterThan(0);
  });

  it('follows zone hints once the node has a zone', async () => {
    services.replace([service], '1');
    const inZone = (ip: string, zone: string) => ({ addresses: [ip], hints: { forZones: [{ name: zone }] } });
    slices.replace([{ ...slice('a'), endpoints: [inZone('10.244.0.1', 'a'), inZone('10.244.0.2', 'b')] }], '1');
    await clock.advance(0);
    nodes.upsert({ metadata: { name: 'node-1', uid: 'n', labels: { 'topology.kubernetes.io/zone': 'b' } } });
    await clock.advance(0);
    expect(calls).toEqual(['resync 1', 'endpoint 10.244.0.1:8080 removed']);
  });

  it('reports the number of local endpoints to load balancers', async () => {
    const spec = { type: 'LoadBalancer', externalTrafficPolicy: 'Local', healthCheckNodePort: 30999 };
    services.replace([{ ...service, spec: { ...service.spec, ...spec } }], '1');
    slices.replace([{ ...slice('a'), endpoints: [{ addresses: ['10.244.0.1'], nodeName: 'node-1' }] }], '1');
    await clock.advance(0);
    expect(health).toEqual(new Map([['shop/web', 1]]));
    services.remove('shop/web');
    await clock.advance(0);
    expect(health).toEqual(new Map([['shop/web', undefined]]));
  });
});
