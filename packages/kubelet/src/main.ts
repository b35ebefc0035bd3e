// The kubelet's entry point: reads the flags and builds the real adapters.

import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import {
  commandRunner,
  type Health,
  type Host,
  makeFolders,
  notifySystemd,
  pause,
  runDaemon,
  tlsPolicyOf,
} from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { kubeletClients } from './apiclient/request-limits.ts';
import type { KubeletAdapters } from './assembly/adapters.ts';
import { failureChoices } from './assembly/mitigations.ts';
import { realMachine } from './assembly/real-machine.ts';
import { followClientCa } from './certificates/client-authority.ts';
import { type ApiConnection, connectToApi } from './certificates/client-credentials.ts';
import { servingCredentials } from './certificates/serving-credentials.ts';
import { cgroupTimer } from './cgroups/cgroup-timer.ts';
import { cpuShares } from './cgroups/plan/container-cgroup.ts';
import { kubeletCommandLine } from './command-line.ts';
import { criOptions } from './config/cri-options.ts';
import { describeNode, type KubeletConfig } from './config/kubelet-config.ts';
import { checkOwnLabels } from './config/plan/node-flags.ts';
import { serveHealthz } from './config/serve-healthz.ts';
import { hollowAdapters } from './hollow/adapters.ts';
import { HollowRuntime } from './hollow/runtime/hollow-runtime.ts';
import { simulateDevices } from './hollow/simulated-devices.ts';
import { RuntimeWithoutEngine, withNotRunEvents } from './hollow/without-engine.ts';
import { runCommand } from './host/commands.ts';
import { requireCgroupV2, requireKernelTunables, requireNoSwap, setKernelTunables } from './host/host-checks.ts';
import { machineInfo, measureHost, readBootId } from './host/machine-info.ts';
import { nodeAddress, withoutForeignAddresses } from './host/node-address.ts';
import type { MachineInfo } from './host/plan/machine.ts';
import { ignoreUserSettings } from './host/user-settings.ts';
import { keepNotifying, watchdogTimeoutMs } from './host/watchdog.ts';
import { Cni } from './network/cni.ts';
import { resolvConfProblem } from './network/host-resolver.ts';
import { KernelNetworkPlugin } from './network/kernel-plugin.ts';
import { NodeFirewall } from './network/node-firewall.ts';
import { keepUtilChains } from './network/util-chains.ts';
import { waitForPolicies } from './network/wait-for-policies.ts';
import { StaticPods } from './pods/static-pods.ts';
import { configOf, type Flags, runKubelet } from './run.ts';
import { speaksCri } from './runtime/detect.ts';
import { connectDocker } from './runtime/docker/connect.ts';
import { meteredRuntime } from './runtime/metered-runtime.ts';
import type { Runtime } from './runtime/runtime.ts';
import { KubeletServer } from './server/kubelet-server.ts';
import { serveReadOnly } from './server/read-only-server.ts';
import { Logind } from './shutdown/logind.ts';

runDaemon({ ...kubeletCommandLine, hasBuildInfo: true, notifiesSystemd: true, start });

/** Interval between attempts to connect to the engine. */
const ENGINE_RETRY_MS = 1_000;

const LOCKED_OUT = 'No valid client certificate is found and the server is responsive, exiting.';

/** @returns 0 for no limit, if none are reserved */
async function processesOfPods({ reserved, rootDirectory }: KubeletConfig): Promise<number> {
  const kept = reserved?.amounts.processes ?? 0;
  if (kept === 0) return 0;
  const { processesMax } = await measureHost(rootDirectory);
  if (kept >= processesMax) throw new Error(`Cannot reserve ${kept} of "pid": the node has ${processesMax}`);
  return processesMax - kept;
}

/** Retries until the engine answers, since it may be restarting. With --require-runtime, systemd does that. */
async function connectRuntime(flags: Flags, config: KubeletConfig, machine: MachineInfo, host: Host): Promise<Runtime> {
  const node = describeNode(config, machine);
  // As upstream, the pods' cgroup includes the eviction thresholds, so that eviction comes before the OOM killer.
  const cpuMillis = node.cpuMillis - (config.reserved?.amounts.cpuMillis ?? 0);
  const memoryBytes = node.memoryBytes - (config.reserved?.amounts.memoryBytes ?? 0);
  const processes = await processesOfPods(config);
  const owner = { cluster: flags['cluster-name'], node: flags['hostname-override'] };
  const options = {
    endpoint: flags['container-runtime-endpoint'],
    owner,
    nodeContainer: flags['node-container'],
    podPidsMax: flags['pod-max-pids'],
    timeCgroups: cgroupTimer(host.metrics, host.clock),
    podLimits: { cpuShares: cpuShares(cpuMillis), cpuQuotaMicros: 0, memoryBytes, processes },
    clock: host.clock,
    logger: host.logger,
    faults: host.faults,
  };
  const ofCri = criOptions(flags);
  for (;;) {
    try {
      const isCri = flags.runtime === undefined ? await speaksCri(options.endpoint) : flags.runtime === 'cri';
      if (!isCri) {
        const docker = await connectDocker({ ...options, logLimits: ofCri.logLimits });
        return meteredRuntime(docker, host.metrics, host.clock, host.logger);
      }
      const cri = await (await import('./runtime/cri/connect.ts')).connectCri({
        ...options,
        ...ofCri,
        adoptsPods: flags['adopt-pods'],
      });
      return meteredRuntime(cri, host.metrics, host.clock);
    } catch (error) {
      if (flags['require-runtime']) {
        const step = `validate service connection: validate CRI v1 runtime API for endpoint "${options.endpoint}"`;
        throw new Error(`failed to run Kubelet: ${step}: ${messageOf(error)}`);
      }
      const what = (flags.runtime ?? options.endpoint).includes('docker') ? 'Docker engine' : 'container runtime';
      host.logger.error({ err: error, endpoint: options.endpoint }, `the ${what} does not answer, trying again`);
      if (!(await pause(host.clock, ENGINE_RETRY_MS, host.scope.signal))) throw error;
    }
  }
}

async function createAdapters(
  flags: Flags,
  config: KubeletConfig,
  connection: ApiConnection,
  host: Host,
): Promise<KubeletAdapters> {
  const { clock, random, logger, metrics, scope } = host;
  const { client: unlimited, closeIdleConnections } = connection;
  const machine = await machineInfo(config.rootDirectory, await readBootId(flags['boot-id-file'], logger));
  const api = { ...kubeletClients(unlimited, flags, failureChoices(host).qps, host), closeIdleConnections };
  const common = { ...api, mitigations: host.mitigations, machine, clock, random, logger, metrics, scope };
  if (flags.runtime === 'hollow') {
    const Simulated = flags['engine-missing'] ? RuntimeWithoutEngine : HollowRuntime;
    const hollow = hollowAdapters(meteredRuntime(new Simulated({ clock, random }), metrics, clock), common);
    const startServices = flags['engine-missing'] ? withNotRunEvents(hollow.startServices) : hollow.startServices;
    return { ...common, ...hollow, startServices, onNode: simulateDevices(common) };
  }
  const runtime = await connectRuntime(flags, config, machine, host);
  return {
    ...common,
    ...realMachine(config, { ...common, runtime, run: runCommand }),
    runtime,
    ...(flags['pod-network'] !== 'runtime' && networkAdapters(flags, config, host)),
    ...(flags['shutdown-grace-period'] > 0 && { inhibitor: new Logind(runCommand) }),
  };
}

function networkAdapters(
  flags: Flags,
  config: KubeletConfig,
  { clock, logger }: Host,
): Pick<KubeletAdapters, 'networkPlugin' | 'cni'> {
  const firewall = new NodeFirewall(commandRunner(), logger);
  return {
    networkPlugin: waitForPolicies(new KernelNetworkPlugin(runCommand, firewall, config.nodeIps), {
      run: commandRunner(),
      waitMs: flags['network-policy-wait'],
      clock,
      logger,
    }),
    cni: new Cni({
      configDirectory: flags['cni-conf-dir'],
      pluginDirectories: flags['cni-bin-dir'].map((folder) => resolve(folder)),
      cacheDirectory: resolve(flags['cni-cache-dir'] ?? join(config.rootDirectory, 'cni')),
      run: runCommand,
      logger,
    }),
  };
}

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
  if (flags.runtime === 'hollow') return;
  if (flags['fail-cgroupv1']) await requireCgroupV2();
  if (flags['fail-swap-on']) await requireNoSwap();
  if (flags['protect-kernel-defaults']) await requireKernelTunables();
  else if (flags['set-kernel-tunables']) await setKernelTunables();
  if (flags['make-iptables-util-chains'])
    scope.run('iptables chains', (signal) => keepUtilChains(commandRunner(), clock, logger, signal));
}

function startWatchdog({ clock, logger, scope }: Host, health: () => Health | undefined): void {
  const timeoutMs = watchdogTimeoutMs(process.env, process.pid);
  if (timeoutMs !== undefined) {
    const notify = () => notifySystemd('WATCHDOG=1');
    scope.run('watchdog', (signal) => keepNotifying({ clock, logger, timeoutMs, health, notify }, signal));
  }
}

async function start(flags: Flags, host: Host): Promise<void> {
  ignoreUserSettings(process);
  let health: Health | undefined;
  startWatchdog(host, () => health);
  const rootDirectory = resolve(flags['root-dir']);
  const { podLogsDirectory, logLimits, logCheckMs } = criOptions(flags);
  const given = configOf(flags, host);
  checkOwnLabels(given.labels);
  const givenIps = withoutForeignAddresses(given.nodeIps, host.logger);
  const config: KubeletConfig = {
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
  await makeFolders(config.rootDirectory);
  const clientCa = followClientCa(flags['client-ca-file'], host);
  await prepareHost(flags, host);
  const { manifestPath: path, nodeName } = config;
  const url = flags['manifest-url'] || undefined;
  const checks = { pathCheckMs: flags['file-check-frequency'], urlCheckMs: flags['http-check-frequency'] };
  const statics = (path ?? url) === undefined ? undefined : new StaticPods({ ...host, ...checks, path, url, nodeName });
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
    given: cert === undefined || key === undefined ? undefined : { cert, key },
    rotate: flags['rotate-server-certificates'],
  });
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
    if (!flags['kubeadm-bootstrap']) await connection.bootstrapped;
    await serveHealthz(flags, serving.health, host);
  });
}
