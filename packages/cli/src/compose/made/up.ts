// `up` and `down` for a project that the lab has made. Compose creates its containers, which then stay until it is deleted.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { type ClusterLayout, type Context, STEP_MS_MAX, unlessDamaged, waitLimitMs } from '@wherry/clusters/home';
import type { Progress } from '@wherry/kubectl';
import { describeError, Failure } from '@wherry/kubectl/failure';
import type { Cluster } from '@wherry/lab';
import { heldMessage, holdOn, holdOnApi, isHindered } from '@wherry/presets';
import { ensureHollowRbac, ensureMetricsApi } from '@wherry/presets/addons';
import { ensureAddons } from '../../addons/addons.ts';
import { readAddon } from '../../addons/manifests.ts';
import { unlessMissing } from '../../engine/docker.ts';
import { findEndpoint } from '../../engine/endpoint.ts';
import { removeClusterFolder } from '../../lifecycle/remove-folder.ts';
import { isReady, withAdminClient } from '../../lifecycle/wait.ts';
import { faultsInForce, removeFaultRecords } from '../../state/fault-records.ts';
import { COMPOSE_LABEL, type Project, type Service } from '../project.ts';
import type { Daemon } from '../roles.ts';
import { createContainers } from './compose-program.ts';
import { fingerprintOf, writeFiles } from './files.ts';
import { madeCluster, projectOf } from './made-cluster.ts';
import { plannedDaemons, serverUrl, servicesOf } from './plan.ts';
import { type ComposeRecord, readRecord, writeRecord } from './record.ts';

const POLL_MS = 300;
const REQUEST_MS_MAX = 30_000;
/** docker-compose.yml gives a worker the same time to stop. */
const STOP_SECONDS_MAX = 20;
const SERVERS = ['store', 'apiserver', 'balancer'];

/** Starts what does not run, and restarts the daemons whose flags or certificates have changed. */
export async function up(context: Context, layout: ClusterLayout, progress: Progress): Promise<void> {
  const record = readRecord(layout);
  const project = projectOf(context, layout, record);
  const cluster = madeCluster(context, layout);
  const faults = faultsInForce(layout, context.clock.now());
  const daemons = plannedDaemons(record).filter(
    ({ name, kind }) => kind !== 'store' || (record.storeMembers?.includes(name) ?? true),
  );
  const hold = holdOnApi(faults, daemons);
  if (hold !== undefined) {
    throw new Failure(heldMessage(hold, layout));
  }

  // Step 1: Write the files, and create the containers.
  await writeFiles(context, layout, record);
  if ((await project.services()).length < servicesOf(record).length) {
    const create = () => createContainers(context, layout, record.engine);
    await progress.step('creating the containers', create, () => `Compose project ${project.name} created`);
  }
  const prints = await Promise.all(
    daemons.map(async (daemon) => [daemon.name, await fingerprintOf(layout, record, daemon)]),
  );
  const started: Record<string, string> = Object.fromEntries(prints);
  const isChanged = ({ name }: Daemon) => record.started !== undefined && record.started[name] !== started[name];
  const free = daemons.filter((daemon) => holdOn(faults, daemon) === undefined);
  const untilHealthy = (some: readonly Daemon[]) =>
    cluster.untilHealthy(
      some.filter((daemon) => !isHindered(faults, daemon)).map(({ name }) => name),
      true,
    );

  // Step 2: Start the servers. Those that run are restarted one by one, so that the others serve meanwhile.
  const servers = free.filter(({ kind }) => SERVERS.includes(kind));
  const startServers = async (): Promise<void> => {
    const running = (await cluster.daemons()).filter(({ state }) => state !== 'gone').map(({ name }) => name);
    for (const kind of SERVERS) {
      const ofKind = servers.filter((daemon) => daemon.kind === kind);
      await Promise.all(ofKind.map(({ name }) => cluster.start(name)));
      for (const daemon of ofKind.filter((each) => isChanged(each) && running.includes(each.name))) {
        await stopDaemon(project, daemon.name);
        await cluster.start(daemon.name);
        await untilHealthy([daemon]);
      }
    }
    await untilHealthy(servers);
    await untilDone(context, layout, (client, signal) => applyAddons({ ...context, signal }, layout, record, client));
  };
  await progress.step('starting the store and the API', startServers, () => 'the API is ready');

  // Step 3: Start the others, which have their permissions now.
  const others = free.filter((daemon) => !servers.includes(daemon));
  const startOthers = async (): Promise<void> => {
    await Promise.all(others.filter(isChanged).map(({ name }) => stopDaemon(project, name)));
    const nodes = new Set(others.flatMap(({ node }) => node ?? []));
    const alone = others.filter(({ node }) => node === undefined);
    await Promise.all([
      ...[...nodes].map((node) => cluster.startNode?.(node)),
      ...alone.map(({ name }) => cluster.start(name)),
    ]);
    await untilHealthy(others);
    // Later, an experiment may measure how long that takes.
    if (record.started === undefined) {
      await untilDone(context, layout, (client, signal) => requireWorking(cluster, record, client, signal));
    }
  };
  await progress.step('starting the other daemons', startOthers, () => 'all daemons are healthy');
  await writeRecord(layout, { ...readRecord(layout), started });
}

/** Stops a daemon in order. It stays down until it is started. */
export async function stopDaemon(project: Project, name: string): Promise<void> {
  const service = await project.serviceOf(name);
  if (service?.state === 'running') {
    await project.succeed(service, `halt ${name} TERM`);
  }
}

async function applyAddons(context: Context, layout: ClusterLayout, record: ComposeRecord, client: ApiClient) {
  const { root, signal } = context;
  const info = { server: serverUrl(record), authority: await readFile(join(layout.pki, 'ca.crt'), 'utf8') };
  await ensureAddons(context, client, info);
  if (record.nodes > 0) {
    await ensureMetricsApi(client, info, signal);
  }
  if (record.hollowNodes > 0) {
    await ensureHollowRbac(client, readAddon(root, 'hollow-nodes'), record, signal);
  }
}

/** @throws Error unless the leaders are elected, the nodes take pods, and pods can be created */
async function requireWorking(cluster: Cluster, record: ComposeRecord, client: ApiClient, signal: AbortSignal) {
  const members = await cluster.members();
  for (const kind of ['scheduler', 'controller-manager']) {
    const ofKind = members.filter((member) => member.kind === kind);
    const elects = record.extraFlags?.[kind]?.['leader-elect'] !== 'false';
    if (elects && ofKind.length > 0 && !ofKind.some(({ leader }) => leader)) {
      throw new Error(`no ${kind} leads`);
    }
  }
  if (record.controllerManagers === 0) {
    return;
  }
  await client.get(resources.serviceaccounts, 'default', { namespace: 'default', signal });
  const { items } = await client.list(resources.nodes, { signal });
  const isUsable = (node: (typeof items)[number]) =>
    isReady(node) && !node.spec?.taints?.some(({ key }) => key?.startsWith('node.kubernetes.io/'));
  const missing = record.nodes + record.hollowNodes - items.filter(isUsable).length;
  if (missing > 0) {
    throw new Error(`${missing} of the nodes are not Ready`);
  }
}

/** Tries again, since a server that has just started may refuse requests. */
async function untilDone(
  context: Context,
  layout: ClusterLayout,
  work: (client: ApiClient, signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const { clock, signal } = context;
  const deadlineMs = clock.monotonicMs() + waitLimitMs(context, STEP_MS_MAX);
  for (;;) {
    try {
      const attempt = AbortSignal.any([signal, AbortSignal.timeout(REQUEST_MS_MAX)]);
      return await withAdminClient(layout, (client) => work(client, attempt));
    } catch (error) {
      if (clock.monotonicMs() > deadlineMs) {
        throw new Failure(`Cluster "${layout.name}" does not get ready: ${describeError(error)}`);
      }
    }
    await clock.sleep(POLL_MS, signal);
  }
}

/** Ends every fault, and stops the containers. The servers go last, so that the others can release their Leases. */
export async function down(context: Context, layout: ClusterLayout): Promise<void> {
  const project = projectOf(context, layout, readRecord(layout));
  const { faults } = madeCluster(context, layout);
  for (const { id } of faults.listed().toReversed()) {
    await faults.end(id);
  }
  const running = (await project.services()).filter(({ state }) => state !== 'gone');
  for (const rank of [-1, 2, 1, 0]) {
    const wave = running.filter(({ role }) => SERVERS.indexOf(role) === rank);
    await Promise.all(wave.map((service) => stopContainer(project, service)));
  }
}

async function stopContainer(project: Project, service: Service): Promise<void> {
  const { name, role, state } = service;
  // After SIGTERM an API server leaves the endpoints, and serves its open watches for a minute. It exits at a second one.
  if (role === 'apiserver' && state === 'running') {
    await project.succeed(service, `: >"$state/${name}.held"\nsignal ${name} TERM\nsleep 0.25`);
  }
  await project.containerOf(service).stop({ t: STOP_SECONDS_MAX });
}

/** Removes what Compose has labelled as the project's, and the folder. It needs neither Compose nor the record. */
export async function remove(context: Context, layout: ClusterLayout): Promise<void> {
  await removeFaultRecords(layout);
  const { docker, name } = projectOf(
    context,
    layout,
    unlessDamaged(() => readRecord(layout)) ?? { engine: findEndpoint(context) },
  );
  const filters = { label: [`${COMPOSE_LABEL}.project=${name}`] };
  const containers = await docker.listContainers({ all: true, filters });
  await Promise.all(containers.map(({ Id }) => unlessMissing(docker.getContainer(Id).remove({ force: true }))));
  const { Volumes: volumes } = await docker.listVolumes({ filters });
  await Promise.all((volumes ?? []).map(({ Name }) => unlessMissing(docker.getVolume(Name).remove())));
  await Promise.all(
    (await docker.listNetworks({ filters })).map(({ Id }) => unlessMissing(docker.getNetwork(Id).remove())),
  );
  await removeClusterFolder(context, layout, false);
}
