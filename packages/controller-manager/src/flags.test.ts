import { parseFlags } from '@wherry/daemon';
import { describe, expect, it } from 'vitest';
import { chosenControllers, descriptors } from './controllers.ts';
import { flags, parseOptions } from './flags.ts';

const read = (...argv: string[]) =>
  parseOptions(parseFlags(flags, ['--kubeconfig=x', ...argv]), {
    rootCa: undefined,
    serviceAccountKey: undefined,
    clusterSigning: undefined,
  });

describe('optionsOf', () => {
  it("has upstream's defaults", () => {
    expect(read()).toMatchObject({
      nodeMonitorPeriodMs: 5_000,
      nodeMonitorGracePeriodMs: 50_000,
      nodeEvictionRate: 0.1,
      terminatedPodGcThreshold: 12_500,
      concurrent: {
        'deployment-controller': 5,
        'garbage-collector-controller': 20,
        'namespace-controller': 10,
        'daemonset-controller': 2,
      },
    });
  });
  it("takes a controller's workers from its flag, or else from its descriptor", () => {
    const { concurrent } = read('--concurrent-rc-syncs=7');
    expect(concurrent).toMatchObject({ 'replicationcontroller-controller': 7, 'node-lifecycle-controller': 8 });
  });
  it.each([
    ['a rate that is no number', ['--node-eviction-rate=fast'], /--node-eviction-rate is "fast"/],
    ['a renew deadline beyond the lease', ['--leader-elect-renew-deadline=20s'], /must be shorter/],
    ['ranges for nodes out of nothing', ['--allocate-node-cidrs'], /needs --cluster-cidr/],
    ['a controller that does not exist', ['--controllers=*,-nonsense'], /names "-nonsense"/],
    ['a built-in cloud provider', ['--cloud-provider=aws'], /must be external or empty/],
    ['machines that cannot be listed', ['--local-machines=ssh://host'], /--local-machines is "ssh:/],
  ])('refuses %s', (_, argv, message) => {
    expect(() => read(...argv)).toThrow(message);
  });
  it('turns the local provider off for an external one', () => {
    const local = ['--local-machines=/data', '--load-balancer-cidrs=192.0.2.8/30'];
    expect(read(...local)).toMatchObject({ localMachines: '/data', loadBalancerCidrs: ['192.0.2.8/30'] });
    expect(read(...local, '--cloud-provider=external')).toMatchObject({
      localMachines: undefined,
      loadBalancerCidrs: [],
    });
  });
  it('reports all problems at once', () => {
    expect(() => read('--node-eviction-rate=x', '--allocate-node-cidrs')).toThrow(
      /--cluster-cidr\n--node-eviction-rate is "x"/,
    );
  });
});

describe('chosenControllers', () => {
  const names = (...flagValues: string[]) => [...chosenControllers(flagValues).keys()];
  it.each([
    ['all but those of bootstrap tokens', ['*'], descriptors.length - 2],
    ['all, as kubeadm asks for them', ['*', 'bootstrapsigner', 'tokencleaner'], descriptors.length],
    ['all but one more', ['*', '-job-controller'], descriptors.length - 3],
    ['none that is named both ways', ['tokencleaner', '-token-cleaner-controller'], 0],
    ['one', ['job-controller'], 1],
    ['by older names', ['job', 'garbagecollector', 'csrsigning', 'attachdetach'], 4],
    ['all but two by older names', ['*', '-nodeipam', '-service-cidr-controller'], descriptors.length - 4],
    ['none', [], 0],
  ])('%s', (_, flagValues, count) => {
    expect(names(...flagValues).length).toBe(count);
  });
  it('leaves out a controller whose gate is off, even if it is named', () => {
    const entries = ['job', 'resourceclaim-controller'];
    const gates = new Map([['DynamicResourceAllocation', false]]);
    expect([...chosenControllers(entries, { gates }).keys()]).toEqual(['job-controller']);
    expect(names(...entries)).toEqual(['job-controller', 'resourceclaim-controller']);
  });
});
