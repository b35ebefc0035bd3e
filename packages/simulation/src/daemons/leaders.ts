import { type Platform, WholeBody } from '@wherry/client';
import { type Machine, flags as managerFlags, runControllerManager } from '@wherry/controller-manager';
import { parseFlags } from '@wherry/daemon';
import { timings } from '@wherry/presets';
import { runScheduler, flags as schedulerFlags } from '@wherry/scheduler';
import type { HttpService } from '../network/http.ts';
import { loaded, simulatedPlatform } from '../process/platform.ts';
import type { DaemonSpec, SimulatedHost } from '../process/process.ts';
import { checkSignature } from './check-signature.ts';
import { signerOf, tokenKeys } from './keys.ts';
import { CLUSTER_CIDR, type ClusterSettings, localApiAddress, numbers, SERVICE_CIDR } from './settings.ts';

export function schedulerSpecs(settings: ClusterSettings): readonly DaemonSpec[] {
  const identity = { name: 'system:kube-scheduler', groups: [] };
  return numbers(settings.schedulers).map((number) => ({
    name: `scheduler-${number}`,
    kind: 'scheduler',
    addresses: [`10.0.2.${number}:10259`],
    args: ['--kubeconfig=scheduler.conf', ...timings[settings.profile].leaderElection],
    run(args, host) {
      const pages = new Map<string, Page>();
      return runScheduler(parseFlags(schedulerFlags, args), host, {
        ...simulatedPlatform(host, localApiAddress(settings, number), identity),
        serveOps: healthServer(host, `10.0.2.${number}`, pages),
        serveAttempts: (answer) => pages.set('/attempts', (query) => answer(query.get('pod') ?? '')),
        loaded: (module) => loaded(host, module),
        async connectExtenders(configured) {
          if (configured.length > 0) {
            throw new Error('A simulated scheduler cannot call extenders');
          }
          return [];
        },
      });
    },
  }));
}

export function controllerManagerSpecs(
  settings: ClusterSettings,
  machines: () => readonly Machine[],
): readonly DaemonSpec[] {
  const identity = { name: 'system:kube-controller-manager', groups: [] };
  const { leaderElection, controllerManager } = timings[settings.profile];
  return numbers(settings.controllerManagers).map((number) => ({
    name: `controller-manager-${number}`,
    kind: 'controller-manager',
    addresses: [`10.0.3.${number}:10257`],
    args: [
      '--kubeconfig=controller-manager.conf',
      '--controllers=*,bootstrapsigner,tokencleaner',
      '--use-service-account-credentials=true',
      '--root-ca-file=ca.crt',
      '--service-account-private-key-file=sa.key',
      '--cluster-signing-cert-file=ca.crt',
      '--cluster-signing-key-file=ca.key',
      '--allocate-node-cidrs=true',
      `--cluster-cidr=${CLUSTER_CIDR}`,
      `--service-cluster-ip-range=${SERVICE_CIDR}`,
      '--cluster-name=default',
      '--local-machines=/machines',
      ...leaderElection,
      ...controllerManager,
    ],
    run: (args, host) =>
      runControllerManager(parseFlags(managerFlags, args), host, {
        ...simulatedPlatform(host, localApiAddress(settings, number), identity),
        serveOps: healthServer(host, `10.0.3.${number}`),
        cryptography: { checkSignature, signerOf, tokenSigner: (key) => tokenKeys(key).sign },
        listMachines: async () => machines(),
        runHostCommand: (program) => Promise.reject(new Error(`A simulated daemon cannot run ${program}`)),
      }),
  }));
}

type Page = (query: URLSearchParams) => object;

/**
 * The API server asks it for `kubectl get componentstatuses`.
 * @param pages more paths, which answer with JSON
 */
function healthServer(host: SimulatedHost, ip: string, pages?: ReadonlyMap<string, Page>): Platform['serveOps'] {
  return async ({ health, port }) => {
    host.health = health;
    const service: HttpService = async ({ path }) => {
      const [name = '', query] = path.split('?');
      const page = pages?.get(name)?.(new URLSearchParams(query));
      const answer = page ? { status: 200, body: JSON.stringify(page) } : await health.answer(path, false);
      const { status = 404, body = '' } = answer ?? {};
      return { status, headers: {}, body: new WholeBody(Buffer.from(body)) };
    };
    host.world.network.listen(host, `${ip}:${port}`, service);
  };
}
