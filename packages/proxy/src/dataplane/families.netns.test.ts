import { execFileSync } from 'node:child_process';
import { IP_FAMILIES, type IpFamily } from '@wherry/formats';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ruleChanges } from '../plan/difference.ts';
import type { ServiceRule } from '../plan/service-rules.ts';
import { ADDRESSES, NetnsWorld } from '../testing/netns-world.ts';
import { ruleTo } from '../testing/service-rule.ts';

const CLUSTER_IPS = { IPv4: '10.96.7.7', IPv6: 'fd00:10:96::707' };

function ruleOf(family: IpFamily): ServiceRule {
  const target = { kind: 'forward', endpoints: [{ ip: ADDRESSES[family].pod1, port: 8080 }] } as const;
  return ruleTo(target, { key: `test/web:p/${family}`, clusterIp: CLUSTER_IPS[family], nodePort: 30080 });
}

describe.each(['nftables', 'iptables', 'userspace'] as const)('%s', (mode) => {
  const world = new NetnsWorld(`${process.pid}f${mode[0]}`);
  const first = ruleOf('IPv4');
  const second = ruleOf('IPv6');
  const tables = () =>
    execFileSync('ip', ['netns', 'exec', world.namespace('node'), 'nft', 'list', 'tables'])
      .toString()
      .split('\n')
      .filter((line) => line !== '');
  const answers = () =>
    Promise.all(
      IP_FAMILIES.map(async (family) => {
        const [answer = ''] = await world.probe('pod2', 'tcp', CLUSTER_IPS[family], 80);
        return answer.split(' ')[0];
      }),
    );
  beforeAll(async () => {
    await world.build();
    world.startRunner(mode);
  });
  afterAll(() => world.tearDown());

  it('creates rules for the second IP family only once it has a Service', async () => {
    await world.call('resync', [first]);
    if (mode === 'nftables') {
      expect(tables()).toEqual(['table ip wherry-proxy']);
    }
    await world.call('apply', ruleChanges([first], [first, second]));
    expect(await answers()).toEqual(['pod1', 'pod1']);
    if (mode === 'nftables') {
      expect(tables()).toEqual(['table ip wherry-proxy', 'table ip6 wherry-proxy']);
    }
  });

  it('removes an earlier run’s rules for an IP family that no longer has Services', async () => {
    await world.call('resync', [second]);
    await world.call('resync', [first]);
    if (mode === 'nftables') {
      expect(tables()).toEqual(['table ip wherry-proxy']);
    }
    expect((await answers())[0]).toBe('pod1');
  });

  it('serves one IP family when the other is disabled', async () => {
    world.configure('node', 'net.ipv6.conf.all.disable_ipv6=1');
    await world.call('resync', [first, second]);
    expect((await answers())[0]).toBe('pod1');
    await world.call('apply', ruleChanges([first, second], [first]));
    expect((await answers())[0]).toBe('pod1');
    if (mode === 'nftables') {
      expect(tables()).toEqual(['table ip wherry-proxy']);
    }
  });
});
