import { basename, join } from 'node:path';
import { Failure } from '@wherry/kubectl/failure';
import { type Cluster, type Member, planInCompose } from '@wherry/lab';
import type { ContainerInspectInfo as Container } from 'dockerode';
import { apiCluster } from '../connection/api-cluster.ts';
import type { Context } from '../context/context.ts';
import { asUserError } from '../context/user-error.ts';
import { reportsLeader } from '../daemons/health.ts';
import { withFaults } from '../faults/fault-lifecycle.ts';
import { leaderProbes } from '../faults/leader-probes.ts';
import { lossScripts, outsideFolder } from '../faults/outside.ts';
import { runProgram } from '../host/run-program.ts';

const LABEL = 'com.docker.compose';
const PROBE_TIMEOUT_SECONDS = 5;

/** The cluster of docker-compose.yml. Each container is one member, including a worker with all its processes. */
export function composeCluster(caller: Context, project = defaultProject(caller)): Cluster {
  return withFaults(caller, (context) => composeParts(context, project));
}

function composeParts(context: Context, project: string): Cluster {
  if (!/^[a-z0-9][a-z0-9_-]*$/.test(project)) throw new Failure(`"${project}" is not a valid compose project name`);
  /** Runs a docker command on the service's containers that are in one of these states. */
  const forContainers = async (
    service: string,
    states: readonly Member['state'][],
    args: (found: Container) => string[],
  ) => {
    for (const found of await containers(context, project, service)) {
      if (states.includes(stateOf(found))) await docker(context, args(found));
    }
  };
  const folder = outsideFolder(context, `compose.${project}`);
  const nft = (service: string, script: string) =>
    forContainers(service, ['running', 'paused'], (found) => [...nftSidecar(found), script]);
  return {
    ...apiCluster(context, {
      name: project,
      folder,
      flag: `--compose=${project}`,
      kubeconfig: join(context.root, 'deploy/compose/kubeconfig'),
    }),
    kill: (service) => forContainers(service, ['running', 'paused'], ({ Id }) => ['kill', Id]),
    async start(service) {
      await forContainers(service, ['gone'], ({ Id }) => ['start', Id]);
      for (const script of lossScripts(context, folder, service)) await nft(service, script);
      return true;
    },
    pause: (service) => forContainers(service, ['running'], ({ Id }) => ['pause', Id]),
    resume: (service) => forContainers(service, ['paused'], ({ Id }) => ['unpause', Id]),
    nft,
    async planFault(request, id) {
      const found = await containers(context, project);
      if (found.length === 0) {
        throw new Failure(
          `Compose project "${project}" has no containers of wherry: name yours with --compose=PROJECT`,
        );
      }
      const members = await Promise.all(found.map((container) => toMember(context, container)));
      members.sort((a, b) => a.name.localeCompare(b.name, 'en'));
      return { steps: asUserError(() => planInCompose(request, members, id)) };
    },
  };
}

/** Compose's default: the name of the folder that holds its file. */
function defaultProject({ environment, root }: Context): string {
  const folder = basename(root).toLowerCase();
  return environment['COMPOSE_PROJECT_NAME'] ?? folder.replace(/[^a-z0-9_-]/g, '');
}

/** Uses the docker CLI, so that the engine is found as compose finds it: contexts, Docker Desktop, remote hosts. */
const docker = (context: Context, args: readonly string[]): Promise<string> => runProgram('docker', args, context);

/** Control plane containers lack NET_ADMIN, so run nft in a temporary container that shares their network namespace. */
function nftSidecar({ Id, Image }: Container): readonly string[] {
  const capabilities = ['--cap-drop=ALL', '--cap-add=NET_ADMIN'];
  return ['run', '--rm', `--network=container:${Id}`, ...capabilities, '--entrypoint=nft', Image];
}

async function containers(context: Context, project: string, service?: string): Promise<readonly Container[]> {
  const labels = ['io.wherry.image=compose', `${LABEL}.project=${project}`, `${LABEL}.oneoff=False`];
  if (service !== undefined) labels.push(`${LABEL}.service=${service}`);
  const ids = (await docker(context, ['ps', '-aq', ...labels.map((label) => `--filter=label=${label}`)])).match(/\w+/g);
  return ids === null ? [] : JSON.parse(await docker(context, ['inspect', ...ids]));
}

function stateOf({ State: { Status } }: Container): Member['state'] {
  return Status === 'running' || Status === 'paused' ? Status : 'gone';
}

async function toMember(context: Context, container: Container): Promise<Member> {
  const name = container.Config.Labels[`${LABEL}.service`] ?? '';
  const [kind = ''] = container.Config.Cmd;
  const addresses = Object.values(container.NetworkSettings.Networks)
    .flatMap(({ IPAddress, GlobalIPv6Address }) => [IPAddress, GlobalIPv6Address])
    .filter((address) => address !== '');
  const state = stateOf(container);
  const leader = state === 'running' && (await isLeader(context, container, kind));
  return { name, kind, ...(kind === 'worker' ? { node: name } : {}), addresses, state, leader };
}

async function isLeader(context: Context, { Id }: Container, kind: string): Promise<boolean> {
  const probe = leaderProbes[kind];
  if (probe === undefined) return false;
  const wget = ['busybox', 'wget', '-qO-', `http://${probe.host}:${probe.port}/metrics`];
  // A member that does not respond is not the leader.
  const metrics = await docker(context, ['exec', Id, 'timeout', String(PROBE_TIMEOUT_SECONDS), ...wget]).catch(
    () => '',
  );
  return reportsLeader(probe, metrics);
}
