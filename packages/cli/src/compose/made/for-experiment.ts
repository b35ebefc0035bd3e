import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { changeBugs, changeExtraFlags, changeFailures } from '@wherry/presets';
import { asUserError } from '../../context/user-error.ts';
import { isLocalSocket, probeEngine } from '../../engine/docker.ts';
import { describeEndpoint, type Endpoint, findEndpoint } from '../../engine/endpoint.ts';
import { isRootless } from '../../engine/products.ts';
import { isFree } from '../../specs/ports.ts';
import type { WantedCluster } from '../../specs/wanted-cluster.ts';
import { findCompose } from './compose-program.ts';
import { ensureImage } from './image.ts';
import { writeRecord } from './record.ts';
import { up } from './up.ts';

/** These ports lie below those that the kernel gives to clients, and below the node ports. */
const PORTS = { first: 20_000, count: 10_000 };

/** Makes and starts a Compose project of an experiment's shape. */
export async function upForExperiment(context: Context, layout: ClusterLayout, wanted: WantedCluster): Promise<void> {
  const { shape, profile } = wanted;
  if (wanted.official !== undefined) {
    throw new Failure("Cannot use --official with --compose: the containers have only Wherry's programs");
  }
  const settings = asUserError(() => ({
    ...changeFailures({}, { failures: shape.failures, mitigation: shape.mitigations }),
    bugs: changeBugs(undefined, wanted.bugs),
    extraFlags: changeExtraFlags(undefined, shape, (path) => path),
  }));
  await findCompose(context);
  const engine = findEndpoint(context);
  const user = await userOn(context, engine);

  context.terminal.err(`Cluster "${layout.name}" in ${layout.folder}`);
  const progress = new Progress(context.terminal, context.clock);
  const image = await ensureImage(context, engine, progress);
  const [balancerPort = 0, ...ports] = await freePorts(context, 1 + shape.apiservers + shape.stores);
  const apiserverPorts = ports.splice(0, shape.apiservers);
  const apiPort = apiserverPorts.length > 1 ? balancerPort : (apiserverPorts[0] ?? 0);
  const { schedulers, controllerManagers, nodes, hollowNodes, dns = 1 } = shape;
  const size = { schedulers, controllerManagers, nodes, hollowNodes, dns };
  await writeRecord(layout, {
    engine,
    image,
    user,
    apiPort,
    apiserverPorts,
    storePorts: ports,
    profile,
    ...size,
    ...settings,
  });
  await up(context, layout, progress);
}

/**
 * The user in a container who owns this user's files.
 * @throws Failure if the engine does not answer, or cannot mount this computer's folders
 */
async function userOn({ signal, userId = 0 }: Context, engine: Endpoint): Promise<string> {
  const where = `the Docker engine at ${describeEndpoint(engine)}`;
  if (!isLocalSocket(engine.host)) {
    throw new Failure(`Cannot make a Compose project on ${where}: its containers mount a folder of this computer`);
  }
  const state = await probeEngine(engine, signal);
  if (state.kind !== 'answers') {
    throw new Failure(`Cannot reach ${where}: ${state.kind === 'denied' ? 'this user may not use it' : state.why}`);
  }
  return isRootless(state.info) ? '0:0' : `${userId}:${userId}`;
}

async function freePorts({ random }: Context, count: number): Promise<number[]> {
  const ports = new Set<number>();
  while (ports.size < count) {
    const port = PORTS.first + random.integer(PORTS.count);
    if (await isFree(port)) {
      ports.add(port);
    }
  }
  return [...ports];
}
