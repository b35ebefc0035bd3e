import { existsSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import type { Node } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { writeAtomically } from '@wherry/pki';
import type { Context } from '../context.ts';
import type { DaemonAction } from '../daemons/plan.ts';
import { observeDaemons } from '../daemons/records.ts';
import type { DaemonSpec } from '../daemons/spec.ts';
import { daemonProgram } from '../daemons/start.ts';
import { endOrphans } from '../daemons/stop.ts';
import { tryFlags } from '../daemons/try-flags.ts';
import { describeCheck } from '../doctor/check.ts';
import { checkWayToApi, preflight } from '../doctor/preflight.ts';
import { dockerAt } from '../engine/docker.ts';
import { engineFinder, type FindEngine } from '../engine/provider.ts';
import type { ClusterInfo } from '../joining/cluster-info.ts';
import { ensureAddons } from './addons.ts';
import { auditPolicy } from './audit-policy.ts';
import { readCheckedConfig } from './checked-config.ts';
import { type ClusterConfig, nodeNames, nodeNetworks, type UpFlags } from './config.ts';
import { configure } from './configure.ts';
import { changedKinds } from './extra-flags.ts';
import { hollowNodeNames } from './hollow-nodes.ts';
import { ensureHollowRights, removeSurplusNodes, waitForHollowNodes } from './hollow-objects.ts';
import { hostPlace } from './host-place.ts';
import { ensureIdentities } from './identities.ts';
import type { ClusterLayout } from './layout.ts';
import { ensureMetricsApi } from './metrics-objects.ts';
import { apiAddresses, LOOPBACK, publicAddress } from './places.ts';
import { isFree, portInUse } from './ports.ts';
import { removeFolder } from './remove-folder.ts';
import { ensureServerAddresses, removeAddresses } from './server-addresses.ts';
import { daemonSpecs, isServer } from './specs.ts';
import { startDaemons, stopStrays } from './start-daemons.ts';
import { type AnchorPids, startNodes } from './start-nodes.ts';
import { writeConfig } from './stored-config.ts';
import { together } from './together.ts';
import { Undo } from './undo.ts';
import { ensureVerticalPodAutoscaler, removeAutoscalerWebhook } from './vertical-pod-autoscaler-objects.ts';
import { adminClient, Unhealthy, untilDone, waitForApi, waitForHealth, waitForNodes } from './wait.ts';

export interface UpResult {
  readonly config: ClusterConfig;
  readonly nodes: readonly Node[];
  readonly actions: readonly DaemonAction[];
}

/**
 * Makes a cluster be as its flags and its record say: whatever is missing is made and started, whatever runs as it
 * should is left alone. When it fails, what this call made is taken back; a cluster with an unhealthy daemon stays, to be looked into.
 */
export async function up(
  context: Context,
  layout: ClusterLayout,
  flags: UpFlags,
  progress: Progress,
  findEngine: FindEngine = engineFinder(context, progress),
): Promise<UpResult> {
  const undo = new Undo();
  try {
    return await new Start(context, layout, progress, undo, findEngine).run(flags);
  } catch (error) {
    if (!(error instanceof Unhealthy)) await undo.run((problem) => context.terminal.err(problem));
    throw error;
  }
}

class Start {
  readonly #context: Context;
  readonly #layout: ClusterLayout;
  readonly #progress: Progress;
  readonly #undo: Undo;
  readonly #findEngine: FindEngine;

  constructor(context: Context, layout: ClusterLayout, progress: Progress, undo: Undo, findEngine: FindEngine) {
    this.#findEngine = findEngine;
    this.#context = context;
    this.#layout = layout;
    this.#progress = progress;
    this.#undo = undo;
  }

  async run(flags: UpFlags): Promise<UpResult> {
    await endOrphans(this.#context, this.#layout);
    const recorded = readCheckedConfig(this.#layout);
    const living = observeDaemons(this.#layout).filter(({ state }) => state !== 'gone');
    const held = new Set(living.map(({ record }) => record.spec.name));
    const known = { held, random: this.#context.random, isRoot: this.#context.userId === 0 };
    const config = await configure(this.#layout.name, flags, recorded, known, this.#findEngine);
    preflight(this.#context, config, this.#progress);
    await checkPorts(this.#layout, config);
    const changed = await this.#tryExtraFlags(config, flags);
    // Taken back last, when the configuration is the old one again.
    if (changed.length > 0 && recorded !== undefined && held.size > 0)
      this.#undo.add("the daemons' flags", () => this.#startAsRecorded());
    await this.#record(config, recorded);
    const actions = await this.#start(config);
    const names = nodeNames(config);
    const nodes = names.length === 0 ? [] : await this.#waitForNodes(names);
    await this.#hollowNodes(config);
    const unhealthy = await waitForHealth(this.#context, this.#layout);
    const broken = unhealthy.find(({ name }) => changed.some((spec) => spec.name === name));
    if (broken !== undefined) throw new Failure(`${broken.name} does not work with its new flags: ${broken.problem}`);
    if (unhealthy.length > 0) throw new Unhealthy(this.#layout.name, unhealthy);
    return { config, nodes, actions };
  }

  /** Finds mistyped flags before anything is stopped. @returns the daemons whose flags the user changes */
  async #tryExtraFlags(config: ClusterConfig, flags: UpFlags): Promise<readonly DaemonSpec[]> {
    const kinds = changedKinds(flags);
    const specs = daemonSpecs(config, this.#layout, hostPlace(this.#context));
    for (const kind of kinds) {
      const first = specs.find((spec) => spec.kind === kind);
      if (first !== undefined) await tryFlags(this.#context, first);
      else if (config.extraFlags?.[kind] !== undefined)
        throw new Failure(`Cannot give flags to a ${kind}: cluster "${config.name}" has none`);
    }
    return specs.filter(({ kind }) => kinds.includes(kind));
  }

  /** Also after Ctrl-C; and what it starts stays, whatever comes of the rest. */
  async #startAsRecorded(): Promise<void> {
    this.#progress.note('going back to the flags that the daemons had before');
    const context = { ...this.#context, signal: new AbortController().signal };
    await new Start(context, this.#layout, this.#progress, new Undo(), this.#findEngine).run({});
  }

  async #record(config: ClusterConfig, recorded: ClusterConfig | undefined): Promise<void> {
    const layout = this.#layout;
    this.#undo.add('the configuration', () =>
      recorded === undefined ? removeFolder(this.#context, layout.folder) : writeConfig(layout, recorded),
    );
    await mkdir(layout.data, { recursive: true, mode: 0o700 });
    await writeConfig(layout, config);
    if (!existsSync(layout.auditPolicy)) await writeAtomically(layout.auditPolicy, auditPolicy, 0o600);
  }

  /**
   * The store and the API server start while the nodes' network is being made. Everything else starts once the API
   * answers: a client that came earlier would be refused, and only wait a while before it tried again.
   */
  async #start(config: ClusterConfig): Promise<readonly DaemonAction[]> {
    const [context, layout, undo] = [this.#context, this.#layout, this.#undo];
    const host = await this.#engineHost(config);
    const specs = daemonSpecs(config, layout, hostPlace(context));
    const stopped = await stopStrays(context, layout, specs);
    await this.#addresses(config);
    const anchors = this.#startNodes(config, host);
    const identities = this.#progress.step(
      'making certificates',
      () => ensureIdentities(config, layout, context.clock.now()),
      (made) => (made.length === 0 ? undefined : `${made.length} certificates and keys in ${layout.pki}`),
    );
    // An API that does not listen on all addresses needs that of the nodes' bridge.
    const prepared = together([identities, config.bindAddress === undefined ? Promise.resolve() : anchors]);
    const servers = prepared.then(() => startDaemons(context, layout, specs.filter(isServer), new Map(), undo));
    const api = servers.then(() => this.#waitForApi(config));
    // Compiling what is needed next uses the time in which the servers start.
    const programs = servers.then(() => together(specs.map((spec) => daemonProgram(context, spec.kind))));
    const clients = together([anchors, api, programs]).then(([pids]) =>
      startDaemons(
        context,
        layout,
        specs.filter((spec) => !isServer(spec)),
        pids,
        undo,
      ),
    );
    const way = together([anchors, api]).then(([pids]) => this.#checkFirewall(config, pids));
    const [first, second] = await together([servers, clients, way]);
    return [...stopped, ...first, ...second];
  }

  /** Nodes that cannot reach the API would only never register. */
  async #checkFirewall(config: ClusterConfig, [first]: AnchorPids): Promise<void> {
    const check = first && (await checkWayToApi(this.#context, config, first[1]));
    if (check?.verdict === 'fail') throw new Failure(describeCheck(check));
  }

  /** First of all: API servers listen at them. */
  async #addresses(config: ClusterConfig): Promise<void> {
    const added = await ensureServerAddresses(this.#context, config);
    if (added.length > 0) this.#undo.add('addresses', () => removeAddresses(this.#context, added));
  }

  #startNodes(config: ClusterConfig, host: string | undefined): Promise<AnchorPids> {
    const networks = nodeNetworks(config).map(({ cidr }) => cidr);
    if (networks.length === 0 || host === undefined) return Promise.resolve(new Map());
    return this.#progress.step(
      'starting virtual nodes',
      () => startNodes(dockerAt(host), config, this.#layout, this.#undo),
      (pids) => `${pids.size} virtual nodes on Docker network ${networks.join(' and ')}`,
    );
  }

  async #hollowNodes(config: ClusterConfig): Promise<void> {
    if (config.ports.hollowProcess === undefined) return;
    const remove = () => removeSurplusNodes(this.#layout, config, this.#context.signal);
    const done = (count: number) => (count === 0 ? undefined : `${count} hollow nodes removed`);
    await this.#progress.step('removing hollow nodes', remove, done);
    const names = hollowNodeNames(config);
    if (names.length === 0) return;
    await this.#progress.step(
      'waiting for hollow nodes',
      () => waitForHollowNodes(this.#context, this.#layout, (detail) => this.#progress.detail(detail)),
      () => `${names.length} hollow nodes are Ready`,
    );
  }

  /** @returns undefined when no node of the cluster needs an engine */
  async #engineHost(config: ClusterConfig): Promise<string | undefined> {
    if (config.nodes === 0 || config.runtime === 'hollow') return undefined;
    const outcome = await this.#findEngine();
    if (outcome.kind !== 'ready') throw new Failure(`Cannot run nodes on Docker: ${outcome.reason}`);
    return outcome.engine.host;
  }

  async #waitForApi(config: ClusterConfig): Promise<void> {
    const client = adminClient(this.#layout);
    try {
      await this.#progress.step(
        'waiting for the API server',
        () => waitForApi(this.#context, this.#layout, client),
        () =>
          `API server listens on ${apiAddresses(config)
            .map((address) => `${address}:${config.ports.apiserver}`)
            .join(', ')}`,
      );
      await untilDone(this.#context, this.#layout, 'the add-ons', () => this.#addons(client, config));
    } finally {
      await client.close();
    }
  }

  async #addons(client: ApiClient, config: ClusterConfig): Promise<void> {
    const info = await this.#clusterInfo(config);
    await ensureAddons(client, info, this.#context.signal);
    const metrics = daemonSpecs(config, this.#layout, hostPlace(this.#context)).find(
      ({ kind }) => kind === 'metrics-server',
    );
    const local = metrics?.probe.host === LOOPBACK ? { loopbackPort: metrics.probe.port } : {};
    await ensureMetricsApi(client, metrics && { ...local, authority: info.authority }, this.#context.signal);
    if (config.verticalPodAutoscaler) await ensureVerticalPodAutoscaler(client, this.#context.signal);
    else if (config.ports.verticalPodAutoscaler) await removeAutoscalerWebhook(client, this.#context.signal);
    await ensureHollowRights(client, config, this.#context.signal);
  }

  /** What hosts that join are told; a machine without a network can only be joined by itself. */
  async #clusterInfo(config: ClusterConfig): Promise<ClusterInfo> {
    const address = publicAddress(config, hostPlace(this.#context));
    const authority = await readFile(join(this.#layout.pki, 'ca.crt'), 'utf8');
    return { server: `https://${address}:${config.ports.apiserver}`, authority };
  }

  async #waitForNodes(names: readonly string[]): Promise<readonly Node[]> {
    const client = adminClient(this.#layout);
    const report = (detail: string): void => this.#progress.detail(detail);
    try {
      return await this.#progress.step(
        'waiting for nodes',
        () => waitForNodes(this.#context, this.#layout, client, names, report),
        (nodes) => `${nodes.length} nodes are Ready`,
      );
    } finally {
      await client.close();
    }
  }
}

/** Ports and an address that the user chose: a conflict is better said here than found in a log. */
async function checkPorts(layout: ClusterLayout, { ports, bindAddress }: ClusterConfig): Promise<void> {
  const own = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
  if (bindAddress !== undefined && !own.some(({ address }) => address === bindAddress))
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
