import { clusterLayout } from '@wherry/clusters/home';
import { changeExtraFlags } from '@wherry/presets';
import { describe, expect, test } from 'vitest';
import { type ClusterConfig, defaultPorts } from '../state/config.ts';
import { clusterCertificates } from './certificates.ts';
import { surplusNodes } from './hollow-nodes.ts';
import { officialKubeletFiles } from './official-kubelet.ts';
import { daemonSpecs } from './specs.ts';

const config: ClusterConfig = {
  name: 'lab',
  stores: 1,
  apiservers: 1,
  schedulers: 1,
  controllerManagers: 1,
  nodes: 2,
  runtime: 'docker',
  profile: 'upstream',
  ports: { ...defaultPorts, apiserver: 7443 },
  subnet: { cidr: '172.30.4.0/24', gateway: '172.30.4.1' },
};
const layout = clusterLayout('/home', 'lab');
const host = { dockerHost: 'unix:///var/run/docker.sock', address: '192.0.2.2', hasLoopbackNetwork: true };
const specsOf = (changed: Partial<ClusterConfig> = {}) => daemonSpecs({ ...config, ...changed }, layout, host);

test('daemonSpecs names every process once, in order', () => {
  const specs = specsOf();
  expect(specs.map((spec) => spec.name)).toEqual([
    'store-1',
    'apiserver-1',
    'scheduler-1',
    'controller-manager-1',
    'dns',
    'metrics-server',
    'local-path',
    'ingress',
    'kubelet-node-1',
    'proxy-node-1',
    'kubelet-node-2',
    'proxy-node-2',
  ]);
  expect(specs.map((spec) => spec.order)).toEqual([...specs.map((spec) => spec.order)].sort((a, b) => a - b));
});

test('a kubelet suggests "image load" only if its images are not those of the user’s engine', () => {
  const suggests = (specs) => specs.some(({ flags }) => flags.includes('--suggest-image-load=true'));
  const inContainer = daemonSpecs(config, layout, { ...host, isInContainer: true });
  expect([specsOf(), specsOf({ runtime: 'containerd' }), inContainer].map(suggests)).toEqual([false, true, true]);
});

test('only the API server gets the store’s address and credentials', () => {
  for (const spec of specsOf()) {
    const text = spec.flags.join(' ');
    const opensStore = text.includes('etcd') || text.includes(`:${defaultPorts.stores[0]?.client}`);
    expect(opensStore, spec.name).toBe(spec.kind === 'apiserver' || spec.kind === 'store');
  }
});

test('with an external etcd no store runs, and the API server gets etcd’s address', () => {
  const etcd = { servers: ['https://a:2379', 'https://b:2379'], prefix: '/lab', cafile: '/etcd/ca.crt' };
  const specs = specsOf({ etcd });
  expect(specs.map(({ kind }) => kind)).not.toContain('store');
  const apiserver = specs.find(({ kind }) => kind === 'apiserver');
  expect(apiserver?.flags.filter((flag) => flag.includes('etcd'))).toEqual([
    '--etcd-servers=https://a:2379,https://b:2379',
    '--etcd-prefix=/lab',
    '--etcd-cafile=/etcd/ca.crt',
  ]);
  expect(apiserver?.files).toContain('/etcd/ca.crt');
});

test('daemons of a virtual node enter its namespace, those of a hollow one get ports of their own', () => {
  const virtual = specsOf().filter((spec) => spec.node === 'node-2');
  expect(virtual.map((spec) => [spec.kind, spec.namespace, spec.addresses])).toEqual([
    ['kubelet', 'node-2', ['172.30.4.12:10250']],
    ['proxy', 'node-2', ['172.30.4.12:10256']],
  ]);
  const { subnet: _, ...bare } = config;
  const hollow = daemonSpecs({ ...bare, runtime: 'hollow' }, layout, host).filter((spec) => spec.node !== undefined);
  expect(hollow.map((spec) => [spec.kind, spec.namespace, spec.addresses])).toEqual([
    ['kubelet', undefined, ['127.0.0.1:11250']],
    ['kubelet', undefined, ['127.0.0.1:11252']],
  ]);
});

test.each(['scheduler', 'controller-manager'])('the %s authorizes pods, unless the user chose its address', (kind) => {
  const portFlags = (changed = {}) =>
    specsOf(changed)
      .find((spec) => spec.kind === kind)
      ?.flags.filter((flag) => /^--(bind|authoriz)/.test(flag));
  expect(portFlags()).toEqual([
    '--bind-address=127.0.0.1,172.30.4.1',
    `--authorization-kubeconfig=${layout.kubeconfigs}/${kind}.conf`,
  ]);
  expect(portFlags({ extraFlags: { [kind]: { 'bind-address': '0.0.0.0' } } })).toEqual(['--bind-address=0.0.0.0']);
});

test('a virtual node’s health port is on its own loopback, so it is probed through a socket', () => {
  const { flags, probe } = specsOf({}).find(({ kind }) => kind === 'kubelet');
  expect(flags).toContain('--healthz-bind-address=127.0.0.1');
  expect(flags).toContain(`--healthz-socket=${probe.socket}`);
});

test('nodes/proxy may reach on loopback only the kubelets of the hollow runtime', () => {
  const portsFlags = (changed) =>
    specsOf(changed)
      .flatMap(({ flags }) => flags)
      .filter((flag) => flag.startsWith('--loopback-kubelet-ports'));
  const first = config.ports.hollowNodes;
  expect(portsFlags({})).toEqual([]);
  expect(portsFlags({ runtime: 'hollow', subnet: undefined })).toEqual([
    `--loopback-kubelet-ports=${first},${first + 2}`,
  ]);
});

test('several name servers have ports and endpoints of their own', () => {
  const ports = { ...config.ports, moreDns: [{ port: 20_053, health: 20_054 }] };
  const [first, second, ...others] = specsOf({ dns: 2, ports }).filter(({ kind }) => kind === 'dns');
  expect([first?.name, second?.name, others]).toEqual(['dns', 'dns-2', []]);
  expect(second?.addresses).toEqual(['172.30.4.1:20053']);
  expect(second?.flags).toContain('--publish-name=kube-dns-wherry-2');
  expect(specsOf({ ports }).filter(({ kind }) => kind === 'dns')).toHaveLength(1);
});

test('a published port leads to the port that our ingress controller has, or without it to the nodes and Services', () => {
  const ingress = { http: 20_080, https: 443, health: 20_254 };
  const ports = { ...config.ports, ingress, published: [{ port: 8080, target: 80, health: 20_001 }] };
  const targets = (disabled) =>
    daemonSpecs({ ...config, nodes: 1, ports, disabled }, layout, host)
      .find(({ name }) => name === 'publish-8080')
      .flags.filter((flag) => /^--(backend|kubeconfig)=/.test(flag));
  expect(targets(['dns'])).toEqual(['--backend=172.30.4.1:20080']);
  expect(targets(['ingress'])).toEqual(['--backend=172.30.4.11:80', expect.stringMatching(/^--kubeconfig=.*proxy/)]);
});

test('all hollow nodes are one process, whose certificates name the address of each', () => {
  const hollow = { ...config, hollowNodes: 300, ports: { ...config.ports, hollowProcess: 20_500 } };
  const spec = daemonSpecs(hollow, layout, host).find(({ kind }) => kind === 'hollow-nodes');
  expect(spec).toMatchObject({ name: 'hollow-nodes', addresses: ['127.128.0.1:20500'], probe: { port: 20_501 } });
  expect(spec?.flags).toContain('--hollow-nodes=300');
  const certificateSpecs = clusterCertificates(hollow).filter(({ name }) => name.startsWith('hollow-nodes/'));
  expect(certificateSpecs.map(({ usages }) => usages)).toEqual([['client'], ['server'], ['server']]);
  expect(certificateSpecs[0]).toMatchObject({ commonName: 'wherry:hollow-nodes', organizations: [] });
  const addresses = certificateSpecs.flatMap(({ ipAddresses }) => ipAddresses);
  expect(addresses).toHaveLength(300);
  expect(addresses.slice(254, 256)).toEqual(['127.128.0.255', '127.128.1.0']);
});

test('surplusNodes lists only hollow nodes above the count', () => {
  const names = ['hollow-node-1', 'hollow-node-3', 'hollow-node-20', 'hollow-node-03', 'my-hollow-node-9', 'node-7'];
  expect(surplusNodes(names, { hollowNodes: 2 })).toEqual(['hollow-node-3', 'hollow-node-20']);
  expect(surplusNodes(names, {})).toEqual(['hollow-node-1', 'hollow-node-3', 'hollow-node-20']);
});

test('every daemon that must not masquerade pod traffic gets all pod CIDRs', () => {
  const wide = daemonSpecs({ ...config, clusterCidr: '10.192.0.0/10' }, layout, host);
  const told = wide.filter(({ flags }) => flags.includes('--cluster-cidr=10.192.0.0/10')).map(({ kind }) => kind);
  expect(told).toEqual(['controller-manager', 'kubelet', 'proxy', 'kubelet', 'proxy']);
});

test('a dual-stack cluster has a range of each family, and its nodes an address of each', () => {
  const ipv6 = {
    clusterCidr: 'fd00:10:244::/56',
    subnet: { cidr: 'fd00:172:30:4::/64', gateway: 'fd00:172:30:4::1' },
  };
  const specs = specsOf({ ipv6 });
  const told = (flag: string) =>
    specs.flatMap(({ kind, flags }) => flags.filter((one) => one.startsWith(`--${flag}=`)).map((one) => [kind, one]));
  const pods = '--cluster-cidr=10.244.0.0/16,fd00:10:244::/56';
  expect(told('cluster-cidr')).toEqual([
    ['controller-manager', pods],
    ...[1, 2].flatMap(() => [
      ['kubelet', pods],
      ['proxy', pods],
    ]),
  ]);
  const services = '--service-cluster-ip-range=10.96.0.0/12,fd00:10:96::/112';
  expect(told('service-cluster-ip-range')).toEqual([
    ['apiserver', services],
    ['controller-manager', services],
  ]);
  expect(told('node-cidr-mask-size')).toEqual([]);
  expect(told('node-ip')).toEqual([
    ['kubelet', '--node-ip=172.30.4.11,fd00:172:30:4::11'],
    ['kubelet', '--node-ip=172.30.4.12,fd00:172:30:4::12'],
  ]);
  expect(told('load-balancer-cidrs').join()).toMatch(/172\.30\.4\.112\/28,.*,fd00:172:30:4::1:0\/112$/);
  expect(told('bind-address').filter(([, flag]) => flag?.includes('fd00'))).toEqual(
    ['dns', 'ingress'].map((kind) => [kind, '--bind-address=172.30.4.1,fd00:172:30:4::1']),
  );
  const serving = clusterCertificates({ ...config, ipv6 }).filter(({ usages }) => usages.includes('server'));
  const names = (name: string) => serving.find((certificateSpec) => certificateSpec.name.includes(name))?.ipAddresses;
  expect(names('apiserver')).toContain('fd00:172:30:4::1');
  expect(names('node-2')).toContain('fd00:172:30:4::12');
});

test('the metrics-server runs if there are nodes, and scrapes large clusters less often', () => {
  const found = (changed: Partial<ClusterConfig>, place = host) =>
    daemonSpecs({ ...config, ...changed }, layout, place).find(({ kind }) => kind === 'metrics-server');
  expect(found({})?.addresses).toEqual(['172.30.4.1:4443']);
  expect(found({ nodes: 0 })).toBeUndefined();
  const ports = { ...config.ports, hollowProcess: 20_500 };
  expect(found({ nodes: 0, hollowNodes: 101, ports })?.flags).toContain('--metric-resolution=60s');
  expect(found({ nodes: 0, hollowNodes: 5_000, ports })?.flags).toContain('--metric-resolution=300s');
  const { subnet: _, ...bare } = config;
  const alone = { ...host, address: undefined };
  expect(
    daemonSpecs({ ...bare, runtime: 'hollow' }, layout, alone).find(({ kind }) => kind === 'metrics-server')?.probe
      .host,
  ).toBe('127.0.0.1');
});

test('a vertical pod autoscaler runs only if enabled, and only this host reaches it', () => {
  const ports = { ...config.ports, verticalPodAutoscaler: 20_800 };
  const found = (changed: Partial<ClusterConfig>) =>
    specsOf({ ports, ...changed }).find(({ kind }) => kind === 'vertical-pod-autoscaler');
  expect(found({})).toBeUndefined();
  expect(found({ verticalPodAutoscaler: true })?.addresses).toEqual(['127.0.0.1:20800']);
});

test('without nodes only the control plane runs', () => {
  const { subnet: _, ...bare } = config;
  expect(daemonSpecs({ ...bare, nodes: 0 }, layout, host).map((spec) => spec.kind)).toEqual([
    'store',
    'apiserver',
    'scheduler',
    'controller-manager',
  ]);
});

test('the API server is advertised where nodes reach it', () => {
  const { subnet: _, ...bare } = config;
  const advertised = (changed: ClusterConfig) =>
    daemonSpecs(changed, layout, host)
      .flatMap((spec) => spec.flags)
      .find((flag) => flag.startsWith('--advertise-address'));
  expect(advertised(config)).toBe('--advertise-address=172.30.4.1');
  expect(advertised({ ...bare, nodes: 0, bindAddress: '0.0.0.0' })).toBe('--advertise-address=192.0.2.2');
});

test('the fast profile shortens the detection of dead nodes', () => {
  const flags = specsOf({ profile: 'fast' }).flatMap((spec) => spec.flags);
  expect(flags).toEqual(
    expect.arrayContaining(['--node-monitor-grace-period=4s', '--default-not-ready-toleration-seconds=2']),
  );
  expect(
    specsOf()
      .flatMap((spec) => spec.flags)
      .join(' '),
  ).not.toMatch(/node-monitor|toleration/);
});

describe('a replicated control plane', () => {
  const several: Partial<ClusterConfig> = {
    stores: 3,
    apiservers: 2,
    schedulers: 2,
    controllerManagers: 2,
    ports: {
      ...config.ports,
      stores: [1, 2, 3].map((n) => ({ client: 2000 + n, peer: 2100 + n, metrics: 2200 + n })),
      schedulers: [2301, 2302],
      controllerManagers: [2401, 2402],
    },
  };
  const flag = (name: string, flags: readonly string[]): readonly string[] =>
    flags.filter((one) => one.startsWith(`--${name}=`)).map((one) => one.slice(name.length + 3));

  test('has a process for each, and a balancer in front of the API servers', () => {
    const names = specsOf({ ...several, nodes: 1 }).map((spec) => spec.name);
    expect(names).toEqual([
      'store-1',
      'store-2',
      'store-3',
      'apiserver-1',
      'apiserver-2',
      'balancer',
      'scheduler-1',
      'scheduler-2',
      'controller-manager-1',
      'controller-manager-2',
      'dns',
      'metrics-server',
      'local-path',
      'ingress',
      'kubelet-node-1',
      'proxy-node-1',
    ]);
  });

  test('store members list each other, and API servers list them all', () => {
    const specs = specsOf(several);
    const peers = 'store-1=https://127.0.0.1:2101,store-2=https://127.0.0.1:2102,store-3=https://127.0.0.1:2103';
    for (const spec of specs.filter(({ kind }) => kind === 'store')) {
      expect(flag('initial-cluster', spec.flags)).toEqual([peers]);
    }
    for (const spec of specs.filter(({ kind }) => kind === 'apiserver')) {
      const servers = 'https://127.0.0.1:2001,https://127.0.0.1:2002,https://127.0.0.1:2003';
      expect(flag('etcd-servers', spec.flags)).toEqual([servers]);
    }
  });

  test('each API server has an address of its own and the same port, and the balancer the public one', () => {
    const specs = specsOf(several);
    const servers = specs.filter(({ kind }) => kind === 'apiserver');
    const addresses = ['172.30.4.201', '172.30.4.202'];
    expect(servers.flatMap(({ flags }) => flag('advertise-address', flags))).toEqual(addresses);
    expect(servers.flatMap(({ flags }) => flag('bind-address', flags))).toEqual(addresses);
    expect(servers.flatMap(({ flags }) => flag('secure-port', flags))).toEqual(['6444', '6444']);
    const balancer = specs.find(({ kind }) => kind === 'balancer');
    expect(flag('listen', balancer?.flags ?? [])).toEqual(['127.0.0.1:7443,172.30.4.1:7443']);
    expect(flag('backend', balancer?.flags ?? [])).toEqual(addresses.map((address) => `${address}:6444`));
    expect(balancer?.addresses).toEqual(['127.0.0.1:7443', '172.30.4.1:7443']);
  });

  test.each(['upstream', 'fast'] as const)(
    'only --balancer-arg sets the balancer’s timers in the profile %s',
    (profile) => {
      const large = { ...several, ports: { ...several.ports, hollowProcess: 2500 }, profile, hollowNodes: 1_000 };
      const timers = (balancerArg) =>
        specsOf({ ...large, extraFlags: changeExtraFlags(undefined, { balancerArg }, (path) => path) })
          .find(({ kind }) => kind === 'balancer')
          ?.flags.filter((text) => /interval|timeout|threshold/.test(text));
      expect(timers([])).toEqual([]);
      expect(timers(['health-check-timeout=1s'])).toEqual(['--health-check-timeout=1s']);
    },
  );

  test.each([
    [{}, []],
    [{ storeQuotaBytes: 8_589_934_592 }, ['8589934592']],
  ])('the store’s quota with %j is %j', (config, quota) => {
    const flags = specsOf({ ...several, ...config }).find(({ kind }) => kind === 'store')?.flags ?? [];
    expect(flag('quota-backend-bytes', flags)).toEqual(quota);
  });

  test('no two daemons share a listening address', () => {
    const addresses = specsOf(several).flatMap((spec) => spec.addresses);
    expect(new Set(addresses).size).toBe(addresses.length);
  });

  test('the serving certificate covers every address of an API server', () => {
    const serving = clusterCertificates({ ...config, ...several }).find(({ name }) => name === 'apiserver');
    expect(serving?.ipAddresses).toEqual(expect.arrayContaining(['172.30.4.1', '172.30.4.201', '172.30.4.202']));
  });
});

test('daemons accept injected faults only if that is enabled', () => {
  const injectionFlags = (changed: Partial<ClusterConfig>) =>
    specsOf(changed).flatMap(({ flags }) => flags.filter((flag) => flag.startsWith('--enable-fault-injection')));
  expect(injectionFlags({})).toEqual([]);
  expect(injectionFlags({ faultInjection: true })).toContain('--enable-fault-injection=/home/lab/run/store-1.sock');
  expect(injectionFlags({ faultInjection: true })).toHaveLength(specsOf().length);
});

test('a bug is passed only to the daemons that have it', () => {
  const specs = specsOf({ faultInjection: true, bugs: ['forget-vote'] });
  expect(specs.filter(({ flags }) => flags.includes('--bug=forget-vote')).map(({ name }) => name)).toEqual(['store-1']);
});

test("the user's flags for login replace the authorization mode, and give health checks a certificate", () => {
  const find = (apiserver, kind) =>
    specsOf({ apiservers: 2, extraFlags: { apiserver } }).find((spec) => spec.kind === kind);
  expect(find({ 'authorization-config': '/a' }, 'apiserver').flags.join()).not.toContain('--authorization-mode');
  expect(find({}, 'apiserver').probe.client).toBeUndefined();
  const { cert } = find({ 'anonymous-auth': 'false' }, 'apiserver').probe.client;
  expect(find({ 'anonymous-auth': 'false' }, 'balancer').flags).toContain(`--health-check-cert-file=${cert}`);
});

describe("the user's flags and files for official programs", () => {
  const program = { path: '/bin/program', version: 'v1.34.3' };
  const flagsOf = (kind, changes, prefix) => {
    const official = { apiserver: program, kubelet: program };
    const specs = specsOf({ official, extraFlags: changeExtraFlags(undefined, changes, (path) => path) });
    return specs.find((spec) => spec.kind === kind).flags.filter((flag) => flag.startsWith(prefix));
  };

  test('a flag that upstream does not split is given once for each value', () => {
    const kubeApiserverArg = ['service-account-issuer=new', 'service-account-issuer=old'];
    expect(flagsOf('apiserver', { kubeApiserverArg }, '--service-account-issuer')).toEqual(
      kubeApiserverArg.map((flag) => `--${flag}`),
    );
  });

  test.each([
    ['enable-admission-plugins=AlwaysPullImages', 'NodeRestriction,AlwaysPullImages'],
    ['disable-admission-plugins=NodeRestriction', ''],
  ])('%s leaves "%s" enabled', (change, enabled) => {
    expect(flagsOf('apiserver', { kubeApiserverArg: [change] }, '--enable-admission')).toEqual([
      `--enable-admission-plugins=${enabled}`,
    ]);
  });

  test("the kubelet's files override Wherry's defaults, but not what keeps it inside its node", () => {
    const changes = { kubeletArg: ['config=/mine.yaml', 'config-dir=/mine.d'] };
    const folder = '/home/lab/containerd/node-1/kubelet.conf.d';
    expect(flagsOf('kubelet', changes, '--config')).toEqual(['--config=/mine.yaml', `--config-dir=${folder}`]);
    expect(flagsOf('kubelet', changes, '--eviction')).toEqual([]);
    const user = { fields: ['clusterDomain'], dropIns: ['{"cgroupRoot":"/","failSwapOn":true}'] };
    const files = officialKubeletFiles(config, layout, 'node-1', { program: 'kubelet', timings: [], user });
    const dropIns = [...files.keys()].filter((path) => path.startsWith(folder)).sort();
    const merged = Object.assign({}, ...dropIns.map((path) => JSON.parse(files.get(path))));
    expect(merged).toMatchObject({ cgroupRoot: '/wherry/lab/node-1', failSwapOn: true, clusterDNS: ['10.96.0.10'] });
    expect(merged).not.toHaveProperty('clusterDomain');
  });
});
