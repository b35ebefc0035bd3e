import { type ApiserverPlatform, flags, type Meter, startApiserver } from '@wherry/apiserver';
import { readCredentials } from '@wherry/client';
import { parseFlags } from '@wherry/daemon';
import { auditPolicy, timings } from '@wherry/presets';
import type { Budget } from '../capacity/budget.ts';
import type { ChunkQueue } from '../network/chunk-queue.ts';
import { loaded, readFile } from '../process/platform.ts';
import type { DaemonSpec, SimulatedHost } from '../process/process.ts';
import { simulatedConnector, storeEndpoints } from '../store/connector.ts';
import { simulatedOutbound } from './api-outbound.ts';
import { apiService, awaitWatches } from './api-service.ts';
import { checkSignature } from './check-signature.ts';
import { keyFiles, tokenKeys } from './keys.ts';
import { apiserverIp, type ClusterSettings, numbers, SERVICE_CIDR } from './settings.ts';

export function apiserverSpecs(settings: ClusterSettings): readonly DaemonSpec[] {
  const stores = storeEndpoints(settings);
  return numbers(settings.apiservers).map((number) => ({
    name: `apiserver-${number}`,
    kind: 'apiserver',
    addresses: [`${apiserverIp(number)}:6443`],
    args: [
      `--bind-address=${apiserverIp(number)}`,
      `--advertise-address=${apiserverIp(number)}`,
      '--audit-policy-file=audit-policy.yaml',
      '--audit-log-path=-',
      `--etcd-servers=${settings.topology === 'kubeadm' ? stores[number - 1] : stores.join()}`,
      '--client-ca-file=ca.crt',
      '--tls-cert-file=apiserver.crt',
      '--tls-private-key-file=apiserver.key',
      '--service-account-key-file=sa.pub',
      '--service-account-signing-key-file=sa.key',
      `--service-cluster-ip-range=${SERVICE_CIDR}`,
      '--authorization-mode=Node,RBAC',
      '--enable-bootstrap-token-auth=true',
      '--kubelet-certificate-authority=ca.crt',
      '--kubelet-client-certificate=apiserver-kubelet-client.crt',
      '--kubelet-client-key=apiserver-kubelet-client.key',
      '--proxy-client-cert-file=front-proxy-client.crt',
      '--proxy-client-key-file=front-proxy-client.key',
      '--requestheader-client-ca-file=front-proxy-ca.crt',
      '--scheduler-healthz-url=https://10.0.2.1:10259/healthz',
      '--controller-manager-healthz-url=http://10.0.3.1:10257/healthz',
      ...timings[settings.profile].apiserver,
    ],
    async run(args, host) {
      host.health = await startApiserver(parseFlags(flags, args), host, platformOf(host));
    },
  }));
}

/** The files that the flags above name. Without TLS, most may be empty. */
export function apiserverFiles(seed: number): Readonly<Record<string, string>> {
  return {
    'audit-policy.yaml': auditPolicy,
    ...keyFiles(seed),
    'sa.pub': '',
    'apiserver.crt': '',
    'apiserver.key': '',
    'apiserver-kubelet-client.crt': JSON.stringify({
      name: 'kube-apiserver-kubelet-client',
      groups: ['system:masters'],
    }),
    'front-proxy-ca.crt': '',
    'front-proxy-client.crt': JSON.stringify({ name: 'front-proxy-client', groups: [] }),
    'front-proxy-client.key': '',
    'apiserver-kubelet-client.key': '',
  };
}

function platformOf(host: SimulatedHost): ApiserverPlatform {
  const refused = (what: string) => () => Promise.reject(new Error(`A simulated API server has no ${what}`));
  return {
    name: 'linux/amd64',
    nodeVersion: 'simulated',
    hostname: host.machine,
    defer: (fn) => {
      host.life.setTimer(0, fn);
    },
    checkSignature,
    meter: meterOf(host.budget),
    loaded: (module) => loaded(host, module),
    outbound: () => simulatedOutbound(host),
    readFile: async (path) => Buffer.from(readFile(host, path)),
    openCredentials: (user) => readCredentials(user, (path) => readFile(host, path)),
    storeConnector: () => simulatedConnector(host),
    async listen({ handle, host: ip, port, hasStore, opens }) {
      await hasStore;
      const watches = new Set<ChunkQueue>();
      host.budget.chargeForWatches(() => watches.size);
      const service = apiService(handle, watches, host.budget, opens);
      const stopListening = host.world.network.listen(host, `${ip}:${port}`, service);
      return {
        address: { port },
        async close(shutdown) {
          stopListening();
          if (shutdown !== undefined) {
            await awaitWatches(watches, shutdown, host.clock);
          }
        },
      };
    },
    openAuditLog: () => ({
      write: (event) => {
        host.print(JSON.stringify(event));
      },
      close: () => undefined,
    }),
    tokenKeys: ({ text }) => tokenKeys(text),
    load: {
      encryption: refused('encryption at rest'),
      authentication: refused('JWT issuers or token webhook'),
      authorization: refused('authorization webhook or configuration file'),
      auditWebhook: refused('audit webhook'),
    },
  };
}

function meterOf(budget: Budget): Meter {
  return {
    get isLimited() {
      return budget.isLimited;
    },
    accept: (signal) => budget.spend(budget.costs.arrivalMs ?? 0, signal),
    serve: (signal) => budget.spend(budget.costs.requestMs, signal),
    send: (size, signal) => budget.transfer(size, signal),
    follow: (cacheSize) => budget.chargeForCache(cacheSize),
  };
}
