// The kubelet, which runs the pods that are bound to its node.
//
// The problem. Containers exit, the runtime hangs, the API server goes away and the kubelet is restarted, all while the
// pods must keep running.
//
// The idea. Each pod has a worker. Changes in the API, the runtime, probes and timers only wake it, and it then
// compares the pod's spec with what the runtime has. This file prepares the host, and connects to the API and the
// runtime.
//
// The invariant. What the kubelet needs to know about a pod is in the runtime or in files, so its restart restarts no
// container.
//
// Read on in pods/pod-workers.ts and pods/sync-pod.ts. Upstream: cmd/kubelet.

import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import {
  commandRunner,
  type Health,
  type Host,
  makeFolders,
  notifySystemd,
  runDaemon,
  tlsPolicyOf,
} from '@wherry/daemon';
import { followClientCa } from './certificates/client-authority.ts';
import { connectToApi } from './certificates/client-credentials.ts';
import { servingCredentials } from './certificates/serving-credentials.ts';
import { kubeletCommandLine } from './command-line.ts';
import { criOptions } from './config/cri-options.ts';
import type { KubeletConfig } from './config/kubelet-config.ts';
import { checkOwnLabels } from './config/plan/node-flags.ts';
import { serveHealthz } from './config/serve-healthz.ts';
import { requireCgroupV2, requireKernelTunables, requireNoSwap, setKernelTunables } from './host/host-checks.ts';
import { nodeAddress, withoutForeignAddresses } from './host/node-address.ts';
import { ignoreUserSettings } from './host/user-settings.ts';
import { keepNotifying, watchdogTimeoutMs } from './host/watchdog.ts';
import { resolvConfProblem } from './network/host-resolver.ts';
import { keepUtilChains } from './network/util-chains.ts';
import { StaticPods } from './pods/static-pods.ts';
import { createAdapters } from './real-adapters.ts';
import { configOf, type Flags, runKubelet } from './run.ts';
import { KubeletServer } from './server/kubelet-server.ts';
import { serveReadOnly } from './server/read-only-server.ts';

runDaemon({ ...kubeletCommandLine, hasBuildInfo: true, notifiesSystemd: true, start });

const LOCKED_OUT = 'No valid client certificate is found and the server is responsive, exiting.';

function nodePlacesOf(flags: Flags, rootDirectory: string): KubeletConfig['nodePlaces'] {
  const socket = /^unix:\/\/(.+)/.exec(flags['container-runtime-endpoint'] ?? '')?.[1];
  return {
    rootDirectory,
    logDirectory: resolve(flags['node-log-dir']),
    runtime: { kind: flags.runtime === 'cri' ? 'cri' : 'docker', socket },
    sharedFolders: flags['shared-dirs'],
    clusterFolders: flags['cluster-dirs'],
  };
}

function certificateDirectory(flags: Flags): string {
  return resolve(flags['cert-dir'] ?? join(flags['root-dir'], 'pki'));
}

async function prepareHost(flags: Flags, { clock, logger, scope }: Host): Promise<void> {
  if (flags.runtime === 'hollow') {
    return;
  }
  if (flags['fail-cgroupv1']) {
    await requireCgroupV2();
  }
  if (flags['fail-swap-on']) {
    await requireNoSwap();
  }
  if (flags['protect-kernel-defaults']) {
    await requireKernelTunables();
  } else if (flags['set-kernel-tunables']) {
    await setKernelTunables();
  }
  if (flags['make-iptables-util-chains']) {
    scope.run('iptables chains', (signal) => keepUtilChains(commandRunner(), clock, logger, signal));
  }
}

function startWatchdog({ clock, logger, scope }: Host, health: () => Health | undefined): void {
  const timeoutMs = watchdogTimeoutMs(process.env, process.pid);
  if (timeoutMs !== undefined) {
    const notify = () => notifySystemd('WATCHDOG=1');
    scope.run('watchdog', (signal) => keepNotifying({ clock, logger, timeoutMs, health, notify }, signal));
  }
}

/** The flags' configuration, with what only the real machine can tell. */
async function nodeConfig(flags: Flags, host: Host): Promise<KubeletConfig> {
  const rootDirectory = resolve(flags['root-dir']);
  const { podLogsDirectory, logLimits, logCheckMs } = criOptions(flags);
  const given = configOf(flags, host);
  checkOwnLabels(given.labels);
  const givenIps = withoutForeignAddresses(given.nodeIps, host.logger);
  return {
    ...given,
    hasUpstreamFiles: flags['adopt-pods'],
    nodeIps: await Promise.all(givenIps.map((ip) => nodeAddress(ip, given.nodeName))),
    rootDirectory,
    resolvConfProblem: resolvConfProblem(given.resolvConf),
    nodePlaces: flags['own-host-paths'] ? nodePlacesOf(flags, rootDirectory) : undefined,
    credentialPlaces: { root: rootDirectory, working: process.cwd(), homes: [homedir(), '/'] },
    logs: {
      directories: { node: resolve(flags['node-log-dir']), pods: podLogsDirectory },
      limits: logLimits,
      checkMs: logCheckMs,
    },
  };
}

function staticPods(flags: Flags, { manifestPath: path, nodeName }: KubeletConfig, host: Host): StaticPods | undefined {
  const url = flags['manifest-url'] || undefined;
  if (path === undefined && url === undefined) {
    return undefined;
  }
  const checks = { pathCheckMs: flags['file-check-frequency'], urlCheckMs: flags['http-check-frequency'] };
  return new StaticPods({ ...host, ...checks, path, url, nodeName });
}

async function start(flags: Flags, host: Host): Promise<void> {
  // Step 1: Prepare the process and the host.
  ignoreUserSettings(process);
  let health: Health | undefined;
  startWatchdog(host, () => health);
  const config = await nodeConfig(flags, host);
  await makeFolders(config.rootDirectory);
  const clientCa = followClientCa(flags['client-ca-file'], host);
  await prepareHost(flags, host);
  const statics = staticPods(flags, config, host);

  // Step 2: Connect to the API and the runtime, and get the serving certificate.
  const connection = await connectToApi({
    ...host,
    nodeName: config.nodeName,
    kubeconfig: flags.kubeconfig,
    bootstrapKubeconfig: flags['bootstrap-kubeconfig'],
    certificateDirectory: certificateDirectory(flags),
    rotate: flags['rotate-certificates'],
    onLockedOut: () => host.exit(1, LOCKED_OUT),
  });
  const adapters = await createAdapters(flags, config, connection, host);
  const { 'tls-cert-file': cert, 'tls-private-key-file': key } = flags;
  const credentials = await servingCredentials({
    ...adapters,
    nodeName: config.nodeName,
    nodeIps: config.nodeIps,
    certificateDirectory: certificateDirectory(flags),
    given: cert === undefined && key === undefined ? undefined : { cert, key },
    rotate: flags['rotate-server-certificates'],
  });

  // Step 3: Run the node, and open its ports.
  await runKubelet(flags, config, { ...adapters, statics }, async (ofKubelet) => {
    const serving = { ...ofKubelet, zPages: host.zPages };
    health = serving.health;
    if (flags['enable-server']) {
      const tls = { ...credentials.pair, clientCa, policy: tlsPolicyOf(flags) };
      const server = new KubeletServer({ ...serving, address: flags.address, port: flags.port, tls });
      await server.listen();
      host.scope.onClose(() => server.close());
      credentials.follow((pair) => server.useCertificate(pair));
    }
    if (flags['read-only-port'] > 0) {
      const readOnly = await serveReadOnly(serving, flags.address, flags['read-only-port']);
      host.scope.onClose(readOnly.close);
    }
    // `wherry join` takes a healthy kubelet for one that has joined. kubeadm expects it to be healthy before that.
    if (!flags['kubeadm-bootstrap']) {
      await connection.bootstrapped;
    }
    await serveHealthz(flags, serving.health, host);
  });
}
