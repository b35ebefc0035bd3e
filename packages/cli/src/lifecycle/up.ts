import { existsSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { type Node, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import {
  type ClusterLayout,
  type Context,
  hasClusterData,
  hasRecord,
  isStoreEmpty,
  namesIn,
  readRemains,
  removeVersioned,
} from '@wherry/clusters/home';
import { allSettledOrThrow, writeAtomically } from '@wherry/daemon';
import { counted } from '@wherry/formats';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { readIfExists } from '@wherry/pki';
import { auditPolicy, hintFor, hollowNodeNames, isHindered, replacedValues } from '@wherry/presets';
import { deleteIfExists, ensureHollowRbac, ensureMetricsApi } from '@wherry/presets/addons';
import type Docker from 'dockerode';
import { ensureAddons } from '../addons/addons.ts';
import type { ClusterInfo } from '../addons/cluster-info.ts';
import { ensureAddon, readAddon } from '../addons/manifests.ts';
import { publishScrapeTargets } from '../addons/scrape-targets.ts';
import { ensureVerticalPodAutoscaler, removeAutoscalerWebhook } from '../addons/vertical-pod-autoscaler.ts';
import { describeCheck } from '../checks/check.ts';
import { checkApiReachable, preflight } from '../checks/preflight.ts';
import { checkRanges, rangesOf } from '../checks/range-clashes.ts';
import { tryFlags } from '../daemons/check-flags.ts';
import { configPaths } from '../daemons/config-files.ts';
import { FileWarnings } from '../daemons/file-warnings.ts';
import { rejectFaultsOnApi } from '../daemons/holds.ts';
import { isolationWarnings } from '../daemons/isolation.ts';
import { startKeeper } from '../daemons/keeper.ts';
import { lastWarning, logPath, withoutLogPaths } from '../daemons/logs.ts';
import { type DaemonAction, meansOutage } from '../daemons/plan.ts';
import { findDaemon, observeDaemons } from '../daemons/records.ts';
import { specProgram } from '../daemons/start.ts';
import { killOrphans } from '../daemons/stop.ts';
import { dockerAt } from '../engine/docker.ts';
import { engineFinder, type FindEngine } from '../engine/provider.ts';
import { checkNetworkOpens } from '../nodes/network.ts';
import { readSurroundings, type Surroundings } from '../nodes/taken-ranges.ts';
import { findOfficialPrograms } from '../official/find-programs.ts';
import { checkOfficialFlags } from '../official/refusals.ts';
import { ALL_ADDRESSES, apiAddresses, isPrivate, LOOPBACK, publicAddress } from '../specs/addresses.ts';
import { ensureIdentities } from '../specs/certificates.ts';
import { readHostInfo } from '../specs/host-info.ts';
import { manifestsFolder } from '../specs/node-specs.ts';
import { isFree, portInUse } from '../specs/ports.ts';
import { daemonSpecs, isServer } from '../specs/specs.ts';
import { type ClusterConfig, dnsIp, nodeNames, nodeNetwork, nodeNetworks, type UpFlags } from '../state/config.ts';
import { readCheckedConfig } from '../state/config-schema.ts';
import { checkNodeControllers } from '../state/controllers.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { finishDataSwitch } from '../state/data-switch.ts';
import { ensureEncryptionConfig, newEncryptionKey, usesEncryption } from '../state/encryption-config.ts';
import { changedKinds, expandShorthands } from '../state/extra-flags.ts';
import { faultsInForce, readFaults, type StoredFault } from '../state/fault-records.ts';
import type { TakenRange } from '../state/ranges/ranges.ts';
import { writeConfig } from '../state/stored-config.ts';
import { configure } from './configure.ts';
import { checkContainerdFolder, prepareContainerd, writeContainerdFiles } from './containerd.ts';
import { removeSurplusNodes, waitForHollowNodes } from './hollow-nodes.ts';
import { neededBindAddress } from './joined-hosts.ts';
import { electsLeader, type StartedLeaders, startLeaders } from './leaders.ts';
import { ensureNodePrograms, setCniSample } from './node-programs.ts';
import { checkOfficialMounts, checkUsersKubeletFiles } from './official-kubelet-files.ts';
import { dropCopiedTokens } from './origins/copied-credentials.ts';
import { rejectForeignEtcd } from './origins/foreign-etcd.ts';
import { flagsFromRemains, reportLostConfig } from './origins/lost-config.ts';
import { moveVolumes } from './origins/moved-volumes.ts';
import { removeFolder } from './remove-folder.ts';
import { ensureServerAddresses, removeAddresses } from './server-addresses.ts';
import { endBackoffs, startDaemons, stopObsoleteDaemons } from './start-daemons.ts';
import { type AnchorPids, startNetwork, startNodes } from './start-nodes.ts';
import { Undo } from './undo.ts';
import {
  isStoreAlarm,
  retryUntilDone,
  Unhealthy,
  waitForApi,
  waitForHealth,
  waitForNodes,
  withAdminClient,
} from './wait.ts';
import { waitForLeaders } from './wait-for-leaders.ts';

export interface UpResult {
  readonly config: ClusterConfig;
  /** The configuration that it had, if any. */
  readonly before: ClusterConfig | undefined;
  readonly nodes: readonly Node[];
  readonly actions: readonly DaemonAction[];
  /** Whether its store was empty. */
  readonly isNewCluster: boolean;
}

/**
 * Reconciles a cluster with its recorded configuration and the flags: it creates and starts what is missing, and leaves
 * the rest alone. On failure it rolls back what this call created, except that a cluster with an unhealthy daemon is
 * kept for debugging.
 */
export async function up(
  context: Context,
  layout: ClusterLayout,
  flags: UpFlags,
  progress: Progress,
  findEngine: FindEngine = engineFinder(context, progress),
): Promise<UpResult> {
  const undo = new Undo();
  const isNew = !hasRecord(layout, 'cluster') && !hasClusterData(layout);
  try {
    return await new Startup(context, layout, progress, undo, findEngine).runWithAddress(flags);
  } catch (error) {
    if (error instanceof Unhealthy) throw error;
    if (isNew && !context.signal.aborted) undo.add('the logs', () => showLastWarnings(layout, progress));
    await undo.run((problem) => context.terminal.err(problem));
    if (error instanceof Failure && !existsSync(layout.logs)) error.message = withoutLogPaths(layout, error.message);
    throw error;
  }
}

/** The rollback of a new cluster removes the logs, which may hold the only hint at the cause. */
async function showLastWarnings(layout: ClusterLayout, progress: Progress): Promise<void> {
  const names = observeDaemons(layout).map(({ record }) => record.spec.name);
  if (names.length > 0) progress.note('removing the new cluster and its logs');
  for (const name of names) {
    const warning = await lastWarning(layout, name);
    if (warning !== undefined) progress.note(`last warning of ${name}: ${warning}`);
  }
}

class Startup {
  readonly #context: Context;
  readonly #layout: ClusterLayout;
  readonly #progress: Progress;
  readonly #undo: Undo;
  readonly #findEngine: FindEngine;
  readonly #faults: readonly StoredFault[];

  constructor(context: Context, layout: ClusterLayout, progress: Progress, undo: Undo, findEngine: FindEngine) {
    this.#findEngine = findEngine;
    this.#context = context;
    this.#layout = layout;
    this.#progress = progress;
    this.#undo = undo;
    this.#faults = faultsInForce(layout, context.clock.now());
  }

  /** Also chooses the bind address of a cluster that has none yet. If that is down, it starts on loopback to be asked. */
  async runWithAddress(flags: UpFlags): Promise<UpResult> {
    const recorded = readCheckedConfig(this.#layout);
    if (recorded === undefined || (flags.bindAddress ?? recorded.bindAddress) !== undefined) {
      return this.run(flags);
    }
    const ask = () => neededBindAddress(this.#context, this.#layout, recorded);
    // An API that does not answer is asked again once it is started.
    const known = await ask().catch(() => undefined);
    const result = await this.run({ ...flags, ...(known !== undefined && { bindAddress: known }) });
    const bindAddress = known ?? (await ask());
    if (bindAddress === ALL_ADDRESSES) {
      return known === undefined ? { ...result, config: (await this.run({ bindAddress })).config } : result;
    }
    const config = { ...result.config, bindAddress };
    await writeConfig(this.#layout, config);
    const cure = hintFor(this.#layout, `up --bind-address ${ALL_ADDRESSES}`);
    this.#progress.note(`no host has joined, so the cluster listens only on this computer: ${cure} opens it to others`);
    return { ...result, config };
  }

  async run(given: UpFlags): Promise<UpResult> {
    const hasFaults = readFaults(this.#layout).length > 0;
    // The keeper may have ended with the host.
    if (hasFaults) startKeeper(this.#context, `--name=${this.#layout.name}`);
    rejectFaultsOnApi(this.#layout, this.#faults);
    await killOrphans(this.#context, this.#layout);
    if (await finishDataSwitch(this.#layout)) this.#progress.note('finished an interrupted restore or recovery');
    const recorded = readCheckedConfig(this.#layout);
    const remains = recorded === undefined && hasClusterData(this.#layout) ? readRemains(this.#layout) : undefined;
    const flags = expandShorthands(remains === undefined ? given : flagsFromRemains(this.#layout, remains, given));
    const running = observeDaemons(this.#layout).filter(({ state }) => state !== 'gone');
    const held = new Set(running.map(({ record }) => record.spec.name));
    let inUse: readonly TakenRange[] = [];
    const survey = async (docker: Docker | undefined): Promise<Surroundings> => {
      const surroundings = await readSurroundings(this.#context, this.#layout, docker, recorded?.subnet);
      inUse = [...surroundings.inUse, ...(flags.outerRanges ?? [])];
      return surroundings;
    };
    const hasNodes = () => this.#hasNodes(recorded);
    const known = { held, random: this.#context.random, isRoot: this.#context.userId === 0, survey, hasNodes };
    checkOfficialFlags(flags, recorded);
    for (const warning of replacedValues(given)) this.#progress.note(warning);
    const configured = await configure(this.#layout.name, flags, recorded, known, this.#findEngine);
    const install = { say: (what: string) => this.#progress.note(what), yes: flags.yes };
    const official = await findOfficialPrograms(this.#context, flags, recorded?.official, install);
    const secretsEncryption = usesEncryption(this.#layout, !!flags.secretsEncryption, !!recorded?.secretsEncryption);
    const config: ClusterConfig = {
      ...configured,
      ...(remains?.storeMembers && { storeMembers: remains.storeMembers }),
      ...(official && { official }),
      ...(secretsEncryption && { secretsEncryption }),
    };
    if (recorded === undefined) checkNodeControllers(config);
    if (config.runtime === 'containerd' && config.nodes > 0) checkContainerdFolder(this.#layout, config);
    checkOfficialMounts(this.#layout, config, recorded, flags.mount);
    preflight(this.#context, config, this.#progress);
    const clash = nodeNetwork(config) && checkRanges(config, rangesOf(config), inUse);
    if (clash !== undefined) this.#progress.note(`${clash.name}: ${describeCheck(clash)}`);
    await checkPorts(this.#layout, config);
    const host = isPrivate(config) ? undefined : await this.#engineHost(config);
    if (host !== undefined) await checkNetworkOpens(dockerAt(host), this.#layout, config.bindAddress ?? ALL_ADDRESSES);
    if (config.etcd !== undefined && !flags.etcdAdopt) {
      await rejectForeignEtcd(this.#context, this.#layout, config.etcd, recorded?.etcd);
    }
    await ensureNodePrograms(this.#context, config, flags, install);
    const changed = await this.#tryExtraFlags(config, flags);
    // Registered first so that it runs last, after the old configuration is restored.
    const isSwapped = JSON.stringify(official) !== JSON.stringify(recorded?.official);
    if ((changed.length > 0 || isSwapped) && recorded !== undefined && held.size > 0)
      this.#undo.add("the daemons' flags", () => this.#startAsRecorded());
    const isFirst = recorded === undefined && remains === undefined;
    await this.#record(config, recorded, isFirst);
    if (flags.cni !== undefined)
      await setCniSample(this.#layout, config, flags.cni, (text) => this.#progress.note(text));
    const isNewCluster = isFirst && config.etcd === undefined;
    const warnings = new FileWarnings(this.#layout, this.#daemonsWithExtraFlags(config));
    const { actions, leading } = await this.#start(config, isNewCluster, hasFaults);
    const names = nodeNames(config).filter((node) => this.#isAwaited(`kubelet-${node}`));
    const nodes = names.length === 0 ? [] : await this.#waitForNodes(names);
    await this.#hollowNodes(config);
    const unhealthy = await waitForHealth(this.#context, this.#layout, { select: (name) => this.#isAwaited(name) });
    for (const warning of await warnings.read()) this.#progress.note(warning);
    const broken = unhealthy.find((each) => !isStoreAlarm(each) && changed.some(({ name }) => name === each.name));
    if (broken !== undefined) throw new Failure(`${broken.name} does not work with its new flags: ${broken.problem}`);
    const problems =
      unhealthy.length > 0 ? unhealthy : await waitForLeaders(this.#context, this.#layout, config, leading);
    if (problems.length > 0) throw new Unhealthy(this.#layout.name, problems);
    // A request that was under way at the first time may have failed since.
    if (held.size > 0 && !hasFaults) endBackoffs(this.#context, this.#layout);
    return { config, before: recorded, nodes, actions, isNewCluster };
  }

  /** A daemon that a fault hinders may not get healthy before that ends. */
  #isAwaited(name: string): boolean {
    const daemon = this.#faults.length === 0 ? undefined : findDaemon(this.#layout, name);
    return daemon === undefined || !isHindered(this.#faults, daemon.record.spec);
  }

  /**
   * Rejects mistyped flags and fields before any daemon is stopped.
   * @returns the daemons whose flags change
   */
  async #tryExtraFlags(config: ClusterConfig, flags: UpFlags): Promise<readonly DaemonSpec[]> {
    const kinds = changedKinds(flags);
    const specs = daemonSpecs(config, this.#layout, readHostInfo(this.#context));
    for (const [kind, own] of Object.entries(config.extraFlags ?? {})) {
      const first = specs.find((spec) => spec.kind === kind);
      const warnings = first === undefined ? [] : await isolationWarnings(first, Object.keys(own));
      for (const warning of warnings) this.#progress.note(warning);
    }
    if (config.official?.kubelet !== undefined) {
      for (const warning of await checkUsersKubeletFiles(config, this.#layout)) this.#progress.note(warning);
    }
    // A configuration file may have changed although no flag has.
    const withFiles = specs.filter((spec) => configPaths(spec).length > 0).map(({ kind }) => kind);
    for (const kind of new Set([...kinds, ...withFiles])) {
      const first = specs.find((spec) => spec.kind === kind);
      if (first !== undefined) for (const warning of await tryFlags(this.#context, first)) this.#progress.note(warning);
      else if (config.extraFlags?.[kind] !== undefined)
        throw new Failure(`Cannot give flags to a ${kind}: cluster "${config.name}" has none`);
    }
    return specs.filter(({ kind }) => kinds.includes(kind));
  }

  /** Hosts may have joined a cluster that has no nodes of its own, and only its API can tell. */
  async #hasNodes(recorded: ClusterConfig | undefined): Promise<boolean> {
    if (recorded?.hollowNodes !== undefined) {
      return true;
    }
    const { signal } = this.#context;
    await new Startup(this.#context, this.#layout, this.#progress, this.#undo, this.#findEngine).run({});
    const { items } = await withAdminClient(this.#layout, (client) =>
      client.list(resources.nodes, { limit: 1, signal }),
    );
    return items.length > 0;
  }

  /** Only these can have a file of the user's. */
  #daemonsWithExtraFlags(config: ClusterConfig): readonly string[] {
    const specs = daemonSpecs(config, this.#layout, readHostInfo(this.#context));
    return specs.filter(({ kind }) => config.extraFlags?.[kind] !== undefined).map(({ name }) => name);
  }

  /** Restarts the daemons with the recorded flags. It ignores Ctrl-C, and is not itself rolled back. */
  async #startAsRecorded(): Promise<void> {
    this.#progress.note('restoring the previous flags of the daemons');
    const context = { ...this.#context, signal: new AbortController().signal };
    await new Startup(context, this.#layout, this.#progress, new Undo(), this.#findEngine).run({});
  }

  /** @param isFirst whether the folder has no cluster yet */
  async #record(config: ClusterConfig, recorded: ClusterConfig | undefined, isFirst: boolean): Promise<void> {
    const context = this.#context;
    const layout = this.#layout;
    const progress = this.#progress;
    const existing = namesIn(layout.folder);
    // An external etcd keeps what was written to it, and that needs its key.
    const isRemovable = isFirst && !(config.etcd !== undefined && config.secretsEncryption);
    this.#undo.add('the configuration', async () => {
      if (recorded !== undefined) return writeConfig(layout, recorded);
      const created = isRemovable ? namesIn(layout.folder).filter((name) => !existing.includes(name)) : [];
      for (const name of created) await removeFolder(context, join(layout.folder, name));
      await removeVersioned(layout.config);
    });
    if (!isFirst) await reportLostConfig(layout, recorded !== undefined, progress);
    await writeConfig(layout, config);
    if (config.etcd === undefined && isStoreEmpty(layout) && existsSync(logPath(layout, 'apiserver-1')))
      progress.note(`the store has no data in ${layout.data}, and starts empty`);
    await mkdir(layout.data, { recursive: true, mode: 0o700 });
    for (const node of nodeNames(config)) {
      await mkdir(manifestsFolder(layout, node), { recursive: true, mode: 0o750 });
    }
    if (!(await readIfExists(layout.auditPolicy))) await writeAtomically(layout.auditPolicy, auditPolicy);
    if (!config.secretsEncryption) return;
    const keys = await ensureEncryptionConfig(layout, () => newEncryptionKey(context.random, context.clock.now()));
    if (keys === 'repaired') progress.note(`${layout.encryptionConfig} is written anew from the keys that were kept`);
    if (keys === 'new' && !isFirst)
      progress.note(
        `existing Secrets are encrypted when they change, or by ${hintFor(layout, 'secrets-encrypt rotate-keys')}`,
      );
  }

  /**
   * The store and the API server start while the nodes are being created. All other daemons start once the API
   * is ready and they have their permissions, because an earlier start would only send them into back-off.
   */
  async #start(config: ClusterConfig, isNewCluster: boolean, hasFaults: boolean): Promise<StartedLeaders> {
    const context = this.#context;
    const layout = this.#layout;
    const undo = this.#undo;
    const host = await this.#engineHost(config);
    const specs = daemonSpecs(config, layout, readHostInfo(context));
    const stopped = await stopObsoleteDaemons(context, layout, specs);
    await this.#addresses(config);
    const network =
      host === undefined ? Promise.resolve() : startNetwork(context, dockerAt(host), config, layout, undo);
    const anchors = this.#startNodes(config, host, network);
    const identities = this.#progress.step(
      'making certificates',
      () => ensureIdentities(config, layout, context.clock.now(), (text) => this.#progress.note(text)),
      (made) =>
        made.length === 0
          ? undefined
          : `${made.length === 1 ? '1 certificate or key' : `${made.length} certificates and keys`} in ${layout.pki}`,
    );
    // The API binds the bridge's address, so the bridge must exist first. The nodes need not.
    const prepared = allSettledOrThrow([identities, network]);
    const servers = prepared.then(() => startDaemons(context, layout, specs.filter(isServer), new Map(), undo));
    const api = servers.then(() => this.#waitForApi(config));
    const addons = api.then(() =>
      withAdminClient(layout, (client) =>
        retryUntilDone(context, layout, 'the add-ons', (signal) => this.#addons(client, config, isNewCluster, signal)),
      ),
    );
    // Build the remaining bundles while the servers start.
    const programs = servers.then(() => allSettledOrThrow(specs.map((spec) => specProgram(context, spec))));
    const runtimes = anchors.then((pids) => this.#startContainerd(config, specs, pids));
    // The bootstrap of our API server gives the leaders their permissions. A balancer may still close connections.
    const isPlain = isNewCluster && config.official === undefined && !specs.some(({ name }) => name === 'balancer');
    const leaders = allSettledOrThrow([servers, isPlain ? api : addons, programs, anchors]).then(([started]) => {
      const hadOutage = meansOutage(specs, started);
      const start = { context, layout, progress: this.#progress, undo, hadOutage, isNewCluster, hasFaults };
      if (!isNewCluster && (hadOutage || !hasFaults)) endBackoffs(context, layout);
      return startLeaders(start, specs.filter(electsLeader));
    });
    const others = specs.filter((spec) => !isServer(spec) && !electsLeader(spec) && spec.kind !== 'containerd');
    const clients = allSettledOrThrow([anchors, addons, programs, runtimes]).then(([pids]) =>
      startDaemons(context, layout, others, pids, undo),
    );
    const firewall = allSettledOrThrow([anchors, api]).then(([pids]) => this.#checkFirewall(config, pids));
    const [first, second, third] = await allSettledOrThrow([servers, leaders, clients, firewall]);
    return { ...second, actions: [...stopped, ...first, ...(await runtimes), ...second.actions, ...third] };
  }

  async #startContainerd(
    config: ClusterConfig,
    specs: readonly DaemonSpec[],
    pids: AnchorPids,
  ): Promise<readonly DaemonAction[]> {
    if (config.runtime !== 'containerd') return [];
    const context = this.#context;
    const layout = this.#layout;
    await writeContainerdFiles(context, layout, config, (text) => this.#progress.note(text));
    const own = specs.filter(({ kind }) => kind === 'containerd');
    const actions = await startDaemons(context, layout, own, pids, this.#undo);
    await allSettledOrThrow([...pids].map(([node, pid]) => prepareContainerd(context, layout, config, node, pid)));
    return actions;
  }

  /** Fails early: a node that cannot reach the API would just never register. */
  async #checkFirewall(config: ClusterConfig, pids: AnchorPids): Promise<void> {
    const first = [...pids].find(([node]) => this.#isAwaited(`kubelet-${node}`));
    const check = first && (await checkApiReachable(this.#context, config, first[1]));
    if (check?.verdict === 'fail') throw new Failure(describeCheck(check));
  }

  /** Must come first, because the API servers bind these addresses. */
  async #addresses(config: ClusterConfig): Promise<void> {
    const added = await ensureServerAddresses(this.#context, config);
    if (added.length > 0) this.#undo.add('addresses', () => removeAddresses(this.#context, added));
  }

  #startNodes(config: ClusterConfig, host: string | undefined, network: Promise<void>): Promise<AnchorPids> {
    const networks = nodeNetworks(config).map(({ cidr }) => cidr);
    if (networks.length === 0 || host === undefined) return Promise.resolve(new Map());
    return this.#progress.step(
      'starting virtual nodes',
      () => startNodes(this.#context, dockerAt(host), config, this.#layout, network),
      (pids) => `${counted(pids.size, 'virtual node')} on Docker network ${networks.join(' and ')}`,
    );
  }

  async #hollowNodes(config: ClusterConfig): Promise<void> {
    if (config.ports.hollowProcess === undefined) return;
    const remove = () => removeSurplusNodes(this.#layout, config, this.#context.signal);
    const done = (count: number) => (count === 0 ? undefined : `${counted(count, 'hollow node')} removed`);
    await this.#progress.step('removing hollow nodes', remove, done);
    const names = hollowNodeNames(config);
    if (names.length === 0 || !this.#isAwaited('hollow-nodes')) return;
    await this.#progress.step(
      'waiting for hollow nodes',
      () => waitForHollowNodes(this.#context, this.#layout, names.length, (detail) => this.#progress.detail(detail)),
      () => areReady(names.length, 'hollow node'),
    );
  }

  /** @returns undefined if no node needs a Docker engine */
  async #engineHost(config: ClusterConfig): Promise<string | undefined> {
    if (config.nodes === 0 || config.runtime === 'hollow') return undefined;
    const outcome = await this.#findEngine();
    if (outcome.kind !== 'ready') throw new Failure(`Cannot run nodes on Docker: ${outcome.reason}`);
    return outcome.engine.host;
  }

  #waitForApi(config: ClusterConfig): Promise<void> {
    const addresses = apiAddresses(config).map((address) => `${address}:${config.ports.apiserver}`);
    return this.#progress.step(
      'waiting for the API server',
      () => withAdminClient(this.#layout, (client) => waitForApi(this.#context, this.#layout, client)),
      () => `API server listens on ${addresses.join(', ')}`,
    );
  }

  async #addons(client: ApiClient, config: ClusterConfig, isNewCluster: boolean, signal: AbortSignal): Promise<void> {
    const context = { ...this.#context, signal };
    // Before the kubelets and the provisioner start, which would use the former paths.
    const notes = isNewCluster ? [] : await moveVolumes(client, this.#layout, config, signal);
    for (const note of [...notes, ...(await dropCopiedTokens(client, this.#layout, signal))]) this.#progress.note(note);
    const info = await this.#clusterInfo(config);
    await ensureAddons({ ...context, isNewCluster, dnsIp: dnsIp(config) }, client, info, config.disabled);
    if (config.official?.apiserver !== undefined) await ensureAddon(context, client, 'official-apiserver');
    else if (!isNewCluster)
      await deleteIfExists(client, resources.clusterrolebindings, 'wherry:controllers-on-kube-apiserver', signal);
    const specs = daemonSpecs(config, this.#layout, readHostInfo(context));
    const gateway = nodeNetwork(config)?.gateway;
    if (gateway !== undefined) await publishScrapeTargets({ ...context, isNewCluster }, client, specs, gateway);
    const metrics = specs.find(({ kind }) => kind === 'metrics-server');
    const local = metrics?.probe.host === LOOPBACK ? { loopbackPort: metrics.probe.port } : {};
    // A new cluster has nothing to remove, and with the add-on disabled the APIService is the user's.
    if (metrics !== undefined || !(isNewCluster || config.disabled?.includes('metrics-server')))
      await ensureMetricsApi(client, metrics && { ...local, authority: info.authority }, signal);
    if (config.verticalPodAutoscaler) await ensureVerticalPodAutoscaler(context, client);
    else if (config.ports.verticalPodAutoscaler) await removeAutoscalerWebhook(client, signal);
    if (config.hollowNodes !== undefined || !isNewCluster)
      await ensureHollowRbac(client, readAddon(context.root, 'hollow-nodes'), config, signal);
  }

  /** The contents of the cluster-info ConfigMap. On a machine without a network the address is loopback. */
  async #clusterInfo(config: ClusterConfig): Promise<ClusterInfo> {
    const address = publicAddress(config, readHostInfo(this.#context));
    const authority = await readFile(join(this.#layout.pki, 'ca.crt'), 'utf8');
    return { server: `https://${address}:${config.ports.apiserver}`, authority };
  }

  #waitForNodes(names: readonly string[]): Promise<readonly Node[]> {
    const report = (detail: string): void => this.#progress.detail(detail);
    return this.#progress.step(
      'waiting for nodes',
      () => withAdminClient(this.#layout, (client) => waitForNodes(this.#context, this.#layout, client, names, report)),
      (nodes) => areReady(nodes.length, 'node'),
    );
  }
}

const areReady = (count: number, noun: string): string => `${counted(count, noun)} ${count === 1 ? 'is' : 'are'} Ready`;

/** Checks the ports and address that the user chose, so that a conflict is reported here and not in a daemon's log. */
async function checkPorts(layout: ClusterLayout, { ports, bindAddress }: ClusterConfig): Promise<void> {
  const own = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
  if (bindAddress !== undefined && bindAddress !== ALL_ADDRESSES && !own.some(({ address }) => address === bindAddress))
    throw new Failure(`Cannot listen on ${bindAddress}: this machine has no such address. Give another --bind-address`);
  const held = observeDaemons(layout).flatMap(({ record, state }) => (state === 'gone' ? [] : record.spec.addresses));
  const chosen = [
    { port: ports.apiserver, flag: '--port' },
    ...(ports.published ?? []).map(({ port }) => ({ port, flag: '--publish' })),
  ];
  for (const { port, flag } of chosen) {
    if (!held.includes(`${LOOPBACK}:${port}`) && !(await isFree(port))) throw portInUse(port, flag);
  }
}
