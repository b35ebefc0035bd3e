import { basename } from 'node:path';
import { Failure } from '@wherry/kubectl/failure';
import { type Member, planInCompose } from '@wherry/lab';
import type { ContainerInspectInfo as Container } from 'dockerode';
import type { Context } from '../../context.ts';
import { saysLeader } from '../../daemons/health.ts';
import { runProgram } from '../../daemons/run-program.ts';
import { spoken } from '../spoken.ts';
import { leaderProbes } from './leader-probes.ts';
import { type FaultSite, outsideFolder } from './site.ts';

const LABEL = 'com.docker.compose';
const ANSWER_SECONDS_MAX = 5;

/** The cluster of docker-compose.yml: each container is a member, a worker with all that runs in it. */
export function composeSite(context: Context, project = usualProject(context)): FaultSite {
  if (!/^[a-z0-9][a-z0-9_-]*$/.test(project)) throw new Failure(`"${project}" is no name of a compose project`);
  /** Does nothing in another state, or after `docker compose down`. */
  const when = async (service: string, states: readonly Member['state'][], words: (found: Container) => string[]) => {
    for (const found of await containers(context, project, service)) {
      if (states.includes(stateOf(found))) await docker(context, words(found));
    }
  };
  return {
    name: project,
    folder: outsideFolder(context, `compose.${project}`),
    flag: `--compose=${project}`,
    parts: {
      kill: (service) => when(service, ['running', 'paused'], ({ Id }) => ['kill', Id]),
      start: (service) => when(service, ['gone'], ({ Id }) => ['start', Id]),
      pause: (service) => when(service, ['running'], ({ Id }) => ['pause', Id]),
      resume: (service) => when(service, ['paused'], ({ Id }) => ['unpause', Id]),
      nft: (service, script) => when(service, ['running', 'paused'], (found) => [...nftBeside(found), script]),
    },
    async plan(request, id) {
      const found = await containers(context, project);
      if (found.length === 0) {
        throw new Failure(
          `Compose project "${project}" has no containers of wherry: name yours with --compose=PROJECT`,
        );
      }
      const members = await Promise.all(found.map((container) => memberOf(context, container)));
      members.sort((a, b) => a.name.localeCompare(b.name));
      return spoken(() => planInCompose(request, members, id));
    },
  };
}

/** As compose names it: after the folder of its file. */
function usualProject({ environment, root }: Context): string {
  const folder = basename(root).toLowerCase();
  return environment['COMPOSE_PROJECT_NAME'] ?? folder.replace(/[^a-z0-9_-]/g, '');
}

/** By the command line, which finds the engine as compose does: contexts, Docker Desktop, other machines. */
const docker = (context: Context, words: readonly string[]): Promise<string> => runProgram('docker', words, context);

/** The control plane may not change its own network; a short-lived container of the same image in that network may. */
function nftBeside({ Id, Image }: Container): readonly string[] {
  const rights = ['--cap-drop=ALL', '--cap-add=NET_ADMIN'];
  return ['run', '--rm', `--network=container:${Id}`, ...rights, '--entrypoint=nft', Image];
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

async function memberOf(context: Context, container: Container): Promise<Member> {
  const name = container.Config.Labels[`${LABEL}.service`] ?? '';
  const [kind = ''] = container.Config.Cmd;
  const addresses = Object.values(container.NetworkSettings.Networks)
    .flatMap(({ IPAddress, GlobalIPv6Address }) => [IPAddress, GlobalIPv6Address])
    .filter((address) => address !== '');
  const state = stateOf(container);
  const leader = state === 'running' && (await leads(context, container, kind));
  return { name, kind, ...(kind === 'worker' ? { node: name } : {}), addresses, state, leader };
}

async function leads(context: Context, { Id }: Container, kind: string): Promise<boolean> {
  const probe = leaderProbes[kind];
  if (probe === undefined) return false;
  const ask = ['busybox', 'wget', '-qO-', `http://${probe.host}:${probe.port}/metrics`];
  // One that does not answer leads nobody.
  const metrics = await docker(context, ['exec', Id, 'timeout', String(ANSWER_SECONDS_MAX), ...ask]).catch(() => '');
  return saysLeader(probe, metrics);
}
