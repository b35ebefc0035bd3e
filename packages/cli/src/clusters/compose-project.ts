// `--compose[=PROJECT]`: finds a project by the labels and the variables of its containers.
import { basename, dirname, join, resolve } from 'node:path';
import { type Context, hasRecord, layoutAt } from '@wherry/clusters/home';
import { describeError, Failure } from '@wherry/kubectl/failure';
import type { Cluster, ClusterSetup } from '@wherry/lab';
import { composeCluster } from '../compose/compose-cluster.ts';
import { madeCluster } from '../compose/made/made-cluster.ts';
import { COMPOSE_LABEL, Project, type Service, variableOf } from '../compose/project.ts';
import { apiCluster, runWherry } from '../connection/api-cluster.ts';
import { connectEngine } from '../engine/docker.ts';
import { describeEndpoint, findEndpoint } from '../engine/endpoint.ts';
import { outsideFolder } from '../faults/outside.ts';

/** The commands that take `--compose` in the place of a kubeconfig. */
const COMMANDS_OF_DAEMONS = ['status', 'daemon', 'node', 'fault'];

async function findProject(context: Context, name: string) {
  if (!/^[a-z0-9][a-z0-9_-]*$/.test(name)) {
    throw new Failure(`"${name}" is not a valid compose project name`);
  }
  const engine = findEndpoint(context);
  const project = new Project(connectEngine(engine), name, context);
  const services = await project.services().catch((error: unknown) => {
    throw new Failure(`Cannot reach the Docker engine at ${describeEndpoint(engine)}: ${describeError(error)}`);
  });
  const workingFolder = services[0]?.info.Config.Labels[`${COMPOSE_LABEL}.project.working_dir`] ?? context.root;
  return { project, services, workingFolder, isMade: hasRecord(layoutAt(workingFolder), 'compose') };
}

/** A project without containers is a cluster that is down, whose faults can still be listed and ended. */
export async function openProject(context: Context, name = defaultProject(context)): Promise<Cluster> {
  const { project, services, workingFolder, isMade } = await findProject(context, name);
  if (isMade) {
    return madeCluster({ ...context, home: dirname(workingFolder) }, layoutAt(workingFolder));
  }

  const labels = services.find(({ role }) => role === 'pki')?.info.Config.Labels;
  const kubeconfig = join(resolve(workingFolder, labels?.['io.wherry.host-folder'] ?? 'deploy/compose'), 'kubeconfig');
  const flag = `--compose=${name}`;
  const folder = outsideFolder(context, `compose.${name}`);
  return composeCluster(context, {
    project,
    workers: services.filter(({ role }) => role === 'worker').map((worker) => worker.name),
    resumeWith: `"docker compose -p ${name} up -d --wait"`,
    base(own) {
      const api = apiCluster(own, { name, folder, flag, kubeconfig });
      return {
        ...api,
        kubeconfig,
        setup: async () => setupOf(services),
        command([command = '', ...words]) {
          if (COMMANDS_OF_DAEMONS.includes(command)) {
            return runWherry(own, [command, ...words, flag], {});
          }
          return api.command(command === 'why' ? [command, ...words, flag] : [command, ...words]);
        },
      };
    },
  });
}

/** Compose's default: the name of the folder that holds its file. */
function defaultProject({ environment, root }: Context): string {
  const folder = basename(root).toLowerCase();
  return environment['COMPOSE_PROJECT_NAME'] ?? folder.replace(/[^a-z0-9_-]/g, '');
}

function setupOf(services: readonly Service[]): ClusterSetup {
  const store = services.find(({ role }) => role === 'store');
  if (store === undefined) {
    return { profile: 'upstream' };
  }
  const failures = variableOf(store, 'WHERRY_FAILURES') === 'mitigated' ? 'mitigated' : 'upstream';
  const mitigations = variableOf(store, 'WHERRY_MITIGATION');
  return { profile: 'upstream', failures, ...(mitigations && { mitigations: mitigations.split(',') }) };
}
