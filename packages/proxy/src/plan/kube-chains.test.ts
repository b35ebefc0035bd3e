import { expect, it } from 'vitest';
import { ruleTo } from '../testing/service-rule.ts';
import { kubeLayout } from './kube-chains.ts';

const options = { family: 'IPv4', clusterCidrs: [], nodePortCidrs: [], serviceCidrs: [] };
const forward = { kind: 'forward', endpoints: [{ ip: '10.180.0.1', port: 80 }] };

function chainsOf(table, rule, servesLocalhost = true) {
  const layout = kubeLayout(servesLocalhost);
  return layout.tables([layout.ofPort(rule, options)], options).get(table).chains;
}

// The names are those in upstream's pkg/proxy/iptables/proxier_test.go.
it('names the chains of a Service as kube-proxy does', () => {
  const chains = chainsOf('nat', ruleTo(forward, { key: 'ns1/svc1:p80/tcp' }));
  expect(chains.get('KUBE-SVC-XPGD46QRK7WJZT7O')).toEqual([
    '-m comment --comment "ns1/svc1:p80 -> 10.180.0.1:80" -j KUBE-SEP-SXIVWICOYRO3J4NJ',
  ]);
});

it('says that a port without a name has no endpoints', () => {
  const rule = ruleTo({ kind: 'reject' }, { key: 'shop/web:80/tcp', isUnnamed: true });
  expect(chainsOf('filter', rule).get('KUBE-SERVICES')).toEqual([
    '-m comment --comment "shop/web has no endpoints" -d 10.96.0.5 -p tcp --dport 80 -j REJECT',
  ]);
});

it.each([true, false])('serves NodePorts on loopback: %s', (serves) => {
  const rules = chainsOf('nat', ruleTo(forward), serves).get('KUBE-SERVICES');
  expect(rules.includes('-d 127.0.0.0/8 -j RETURN')).toBe(!serves);
});
