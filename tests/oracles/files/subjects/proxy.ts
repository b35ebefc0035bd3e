import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { readYaml } from '@wherry/client';
import type { Json } from '@wherry/formats';
import { completeFlags, proxyCommandLine } from '../../../../packages/proxy/src/command-line.ts';
import { flagsInForce } from '../../../../packages/proxy/src/mitigations.ts';
import { ofNodeDaemon } from '../node-site.ts';
import { FILE_NAME } from '../subject.ts';

const HEAD = 'apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\n';

export const proxy = ofNodeDaemon({
  name: 'proxy',
  daemon: proxyCommandLine,
  flags: [`--config=$FOLDER/${FILE_NAME}`],
  right: `${HEAD}
mode: iptables
clusterCIDR: 10.244.0.0/16
nodePortAddresses: [192.0.2.0/24]
bindAddress: 0.0.0.0
healthzBindAddress: 127.0.0.1:10356
metricsBindAddress: 127.0.0.1:10349
iptables: { localhostNodePorts: false, syncPeriod: 20s, masqueradeBit: 14 }
ipvs: { strictARP: true }
clientConnection: { burst: 3 }
conntrack: { maxPerCore: 0 }
detectLocalMode: ClusterCIDR
`,
  more: {
    'an address without a port': `${HEAD}metricsBindAddress: 127.0.0.2`,
    'a port without an address': `${HEAD}metricsBindAddress: ":10249"`,
    'a name for an address': `${HEAD}healthzBindAddress: localhost:10256`,
    'the primary address': `${HEAD}nodePortAddresses: [primary]`,
    'the primary address beside a range': `${HEAD}nodePortAddresses: [primary, 192.0.2.0/24]`,
    'an address for a range': `${HEAD}nodePortAddresses: [192.0.2.1]`,
    'nftables without addresses': `${HEAD}mode: nftables`,
    'two ranges of one family': `${HEAD}clusterCIDR: 10.244.0.0/16,10.245.0.0/16`,
    'a pause longer than the period': `${HEAD}iptables: { syncPeriod: 5s, minSyncPeriod: 10s }`,
    'a negative period': `${HEAD}iptables: { syncPeriod: -5s }`,
    'a misspelt gate': `${HEAD}featureGates: { NFTablesProxyModex: true }`,
    'a blank gate that is locked': `${HEAD}featureGates: { NFTablesProxyMode: null }`,
    'a bridge without its name': `${HEAD}detectLocalMode: BridgeInterface`,
    'an invalid range to exclude': `${HEAD}mode: ipvs\nipvs: { excludeCIDRs: [a] }`,
  },
  probed: [
    'mode',
    'clusterCIDR',
    'nodePortAddresses',
    'healthzBindAddress',
    'metricsBindAddress',
    'iptables.localhostNodePorts',
    'ipvs.strictARP',
    'clientConnection.burst',
  ],
  start: (flags) => flagsInForce(completeFlags(flags), { mitigations: new Set() }),
  official: {
    // The proxy then validates its configuration, writes it with the defaults, and changes nothing on the host.
    flags: ['--write-config-to=$FOLDER/written.yaml'],
    configuration(output, folder) {
      if (!output.includes('Wrote configuration')) {
        return undefined;
      }
      const written = readFileSync(join(folder, 'written.yaml'));
      rmSync(join(folder, 'written.yaml'));
      return readYaml(written).value as Json;
    },
  },
});
