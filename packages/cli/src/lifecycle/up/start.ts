import { allSettledOrThrow } from '@wherry/daemon';
import { counted } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { describeCheck } from '../../checks/check.ts';
import { checkApiReachable } from '../../checks/preflight.ts';
import { type DaemonAction, meansOutage } from '../../daemons/plan.ts';
import { specProgram } from '../../daemons/start.ts';
import { dockerAt } from '../../engine/docker.ts';
import { apiAddresses } from '../../specs/addresses.ts';
import { ensureIdentities } from '../../specs/certificates.ts';
import { isServer } from '../../specs/specs.ts';
import { type ClusterConfig, nodeNetworks } from '../../state/config.ts';
import type { DaemonSpec } from '../../state/daemon-spec.ts';
import { prepareContainerd, writeContainerdFiles } from '../containerd.ts';
import { electsLeader, type StartedLeaders, startLeaders } from '../leaders.ts';
import { ensureServerAddresses, removeAddresses } from '../server-addresses.ts';
import { endBackoffs, startDaemons, stopObsoleteDaemons } from '../start-daemons.ts';
import { type AnchorPids, startNetwork, startNodes } from '../start-nodes.ts';
import { waitForApi, withAdminClient } from '../wait.ts';
import { applyAddons } from './addons.ts';
import { rollStore } from './roll-store.ts';
import { engineHost, isAwaited, type Plan, type Startup, specsOf } from './startup.ts';

export async function startAll(startup: Startup, plan: Plan): Promise<StartedLeaders> {
  const { context, layout, progress, undo, hasFaults } = startup;
  const { config, isNewCluster } = plan;
  const host = await engineHost(startup, config);
  const specs = specsOf(startup, config);
  const stopped = await stopObsoleteDaemons(context, layout, specs);
  const addresses = await ensureServerAddresses(context, config);
  if (addresses.length > 0) {
    undo.add('addresses', () => removeAddresses(context, addresses));
  }

  const network = host === undefined ? Promise.resolve() : startNetwork(context, dockerAt(host), config, layout, undo);
  const nodes = createNodes(startup, config, host, network);
  const certificates = makeCertificates(startup, config);
  // A member with a new certificate may not be trusted by those that still have their old ones.
  const rolled = allSettledOrThrow([certificates, network]).then(([made]) =>
    made.length === 0 ? rollStore(startup, plan, specs) : [],
  );
  const servers = rolled.then(() => startDaemons(context, layout, specs.filter(isServer), new Map(), undo));
  const api = servers.then(() => awaitApi(startup, config));
  const addons = api.then(() => applyAddons(startup, plan));
  const programs = servers.then(() => allSettledOrThrow(specs.map((spec) => specProgram(context, spec))));
  const runtimes = nodes.then((pids) => startContainerd(startup, config, specs, pids));

  // The bootstrap of our API server gives the leaders their permissions. A balancer may still close connections.
  const isPlain = isNewCluster && config.official === undefined && !specs.some(({ name }) => name === 'balancer');
  const leaders = allSettledOrThrow([servers, isPlain ? api : addons, programs, nodes]).then(([started]) => {
    const hadOutage = meansOutage(specs, started);
    if (!isNewCluster && (hadOutage || !hasFaults)) {
      endBackoffs(context, layout);
    }
    const start = { context, layout, progress, undo, hadOutage, isNewCluster, hasFaults };
    return startLeaders(start, specs.filter(electsLeader));
  });
  const others = specs.filter((spec) => !isServer(spec) && !electsLeader(spec) && spec.kind !== 'containerd');
  const clients = allSettledOrThrow([nodes, addons, programs, runtimes]).then(([pids]) =>
    startDaemons(context, layout, others, pids, undo),
  );
  const firewall = allSettledOrThrow([nodes, api]).then(([pids]) => checkFirewall(startup, config, pids));

  const [ofServers, ofLeaders, ofClients] = await allSettledOrThrow([servers, leaders, clients, firewall]);
  const actions = [
    ...stopped,
    ...(await rolled),
    ...ofServers,
    ...(await runtimes),
    ...ofLeaders.actions,
    ...ofClients,
  ];
  return { ...ofLeaders, actions };
}

function makeCertificates({ context, layout, progress }: Startup, config: ClusterConfig): Promise<readonly unknown[]> {
  const describe = ({ length }: readonly unknown[]): string | undefined => {
    const made = length === 1 ? '1 certificate or key' : `${length} certificates and keys`;
    return length === 0 ? undefined : `${made} in ${layout.pki}`;
  };
  const make = () => ensureIdentities(config, layout, context.clock.now(), (text) => progress.note(text));
  return progress.step('making certificates', make, describe);
}

function createNodes(
  { context, layout, progress }: Startup,
  config: ClusterConfig,
  host: string | undefined,
  network: Promise<void>,
): Promise<AnchorPids> {
  const networks = nodeNetworks(config).map(({ cidr }) => cidr);
  if (networks.length === 0 || host === undefined) {
    return Promise.resolve(new Map());
  }
  return progress.step(
    'starting virtual nodes',
    () => startNodes(context, dockerAt(host), config, layout, network),
    (pids) => `${counted(pids.size, 'virtual node')} on Docker network ${networks.join(' and ')}`,
  );
}

function awaitApi({ context, layout, progress }: Startup, config: ClusterConfig): Promise<void> {
  const addresses = apiAddresses(config).map((address) => `${address}:${config.ports.apiserver}`);
  return progress.step(
    'waiting for the API server',
    () => withAdminClient(layout, (client) => waitForApi(context, layout, client)),
    () => `API server listens on ${addresses.join(', ')}`,
  );
}

async function startContainerd(
  { context, layout, progress, undo }: Startup,
  config: ClusterConfig,
  specs: readonly DaemonSpec[],
  pids: AnchorPids,
): Promise<readonly DaemonAction[]> {
  if (config.runtime !== 'containerd') {
    return [];
  }
  await writeContainerdFiles(context, layout, config, (text) => progress.note(text));
  const own = specs.filter(({ kind }) => kind === 'containerd');
  const actions = await startDaemons(context, layout, own, pids, undo);
  await allSettledOrThrow([...pids].map(([node, pid]) => prepareContainerd(context, layout, config, node, pid)));
  return actions;
}

/** A node that cannot reach the API would just never register, so this fails early and says why. */
async function checkFirewall(startup: Startup, config: ClusterConfig, pids: AnchorPids): Promise<void> {
  const first = [...pids].find(([node]) => isAwaited(startup, `kubelet-${node}`));
  const check = first && (await checkApiReachable(startup.context, config, first[1]));
  if (check?.verdict === 'fail') {
    throw new Failure(describeCheck(check));
  }
}
