// When the containers of pods ran, as the engines inside the workers saw it.

import type { Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { type Cluster, ContainerObserver, type ContainerRun } from '@wherry/lab';
import { dialIn } from '../container/exec.ts';
import { dockerThrough } from '../engine/docker.ts';
import { CLUSTER_LABEL } from '../nodes/network.ts';
import type { Project, Service } from './project.ts';

/** worker.sh gives every kubelet this --cluster-name. */
const LABEL = `${CLUSTER_LABEL}=compose`;

export function observeContainers(
  { clock }: Context,
  project: Project,
  workers: readonly string[],
): ReturnType<NonNullable<Cluster['observeContainers']>> {
  if (workers.length === 0) {
    return undefined;
  }
  const observers = workers.map((worker) => {
    const stopsMs = new Set<number>();
    const open = async () => {
      const service = await project.serviceOf(worker);
      stopsMs.add(Date.parse(service?.info.State.FinishedAt ?? ''));
      return dialEngine(project, service);
    };
    return { stopsMs, observer: new ContainerObserver({ docker: dockerThrough(open), label: LABEL }, clock) };
  });
  return {
    start() {
      for (const { observer } of observers) {
        observer.start();
      }
    },
    async stop() {
      await Promise.all(observers.map(({ observer }) => observer.stop()));
    },
    get runs() {
      return observers.flatMap(({ observer, stopsMs }) =>
        observer.runs.map((run) => endedWithItsNode(run, [...stopsMs])),
      );
    },
  };
}

function dialEngine(project: Project, worker: Service | undefined) {
  if (worker?.state !== 'running') {
    throw new Failure('The node does not run');
  }
  return dialIn(project.containerOf(worker), 'the engine', ['docker', 'system', 'dial-stdio']);
}

/** An engine that stops with its node reports no exits, and later dates them at its next start. */
export function endedWithItsNode(run: ContainerRun, stopsMs: readonly number[]): ContainerRun {
  const endedMs = Math.min(run.endedMs ?? Number.POSITIVE_INFINITY, ...stopsMs.filter((atMs) => atMs > run.startedMs));
  return Number.isFinite(endedMs) ? { ...run, endedMs } : run;
}
