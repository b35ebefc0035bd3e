// The adapters of a kubelet that is a process of its own: the API, the runtime and the pod network.

import { join, resolve } from 'node:path';
import { commandRunner, type Host, pause } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { kubeletClients } from './apiclient/request-limits.ts';
import type { KubeletAdapters } from './assembly/adapters.ts';
import { failureChoices } from './assembly/mitigations.ts';
import { realMachine } from './assembly/real-machine.ts';
import type { ApiConnection } from './certificates/client-credentials.ts';
import { cgroupTimer } from './cgroups/cgroup-timer.ts';
import { cpuShares } from './cgroups/plan/container-cgroup.ts';
import { criOptions } from './config/cri-options.ts';
import { describeNode, type KubeletConfig } from './config/kubelet-config.ts';
import { hollowAdapters } from './hollow/adapters.ts';
import { HollowRuntime } from './hollow/runtime/hollow-runtime.ts';
import { simulateDevices } from './hollow/simulated-devices.ts';
import { RuntimeWithoutEngine, withNotRunEvents } from './hollow/without-engine.ts';
import { runCommand } from './host/commands.ts';
import { machineInfo, measureHost, readBootId } from './host/machine-info.ts';
import type { MachineInfo } from './host/plan/machine.ts';
import { Cni } from './network/cni.ts';
import { KernelNetworkPlugin } from './network/kernel-plugin.ts';
import { NodeFirewall } from './network/node-firewall.ts';
import { waitForPolicies } from './network/wait-for-policies.ts';
import type { Flags } from './run.ts';
import { speaksCri } from './runtime/detect.ts';
import { connectDocker } from './runtime/docker/connect.ts';
import { meteredRuntime } from './runtime/metered-runtime.ts';
import type { Runtime } from './runtime/runtime.ts';
import { Logind } from './shutdown/logind.ts';

/** Interval between attempts to connect to the engine. */
const ENGINE_RETRY_MS = 1_000;

export async function createAdapters(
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

/** @returns 0 for no limit, if none are reserved */
async function processesOfPods({ reserved, rootDirectory }: KubeletConfig): Promise<number> {
  const kept = reserved?.amounts.processes ?? 0;
  if (kept === 0) {
    return 0;
  }
  const { processesMax } = await measureHost(rootDirectory);
  if (kept >= processesMax) {
    throw new Error(`Cannot reserve ${kept} of "pid": the node has ${processesMax}`);
  }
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
      if (!(await pause(host.clock, ENGINE_RETRY_MS, host.scope.signal))) {
        throw error;
      }
    }
  }
}
