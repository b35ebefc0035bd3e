// A hollow node that takes the place of a real one, because its host has no container engine. Nobody has asked for a
// simulation, so nothing on it may look like a program that has succeeded.
import { isSidecar, type Pod } from '@wherry/api';
import type { NodeAdapters } from '../assembly/adapters.ts';
import { type ContainerSpec, RuntimeError } from '../runtime/runtime.ts';
import { HollowRuntime } from './runtime/hollow-runtime.ts';

const NOT_RUN = 'NotRun';
const NO_ENGINE = 'the node has no container engine';
const EXPLANATION = `The pod was not run, because ${NO_ENGINE}. "wherry up" with an engine makes the nodes real.`;
const SIGTERM_EXIT_CODE = 143;

/** A container that is meant to end is never created, so its pod stays Pending until a real kubelet runs it. */
export class RuntimeWithoutEngine extends HollowRuntime {
  override createContainer(spec: ContainerSpec): Promise<string> {
    if (isMeantToEnd(this.specOf(spec.pod) ?? {}, spec.name)) {
      return Promise.reject(new RuntimeError('refused', NO_ENGINE));
    }
    return super.createContainer(spec);
  }

  /** With the exit code 0, a pod that is deleted would end as Succeeded. */
  override exit(id: string, exitCode: number, reason?: string, message?: string): void {
    if (exitCode === 0) {
      super.exit(id, SIGTERM_EXIT_CODE, NOT_RUN, NO_ENGINE);
    } else {
      super.exit(id, exitCode, reason, message);
    }
  }
}

function isMeantToEnd({ spec }: Pod, container: string): boolean {
  const isInit = spec?.initContainers?.some((init) => init.name === container && !isSidecar(init)) === true;
  return isInit || (spec?.restartPolicy ?? 'Always') !== 'Always';
}

/** Records one event for each pod, before its first container is made. */
export function withNotRunEvents(startServices: NodeAdapters['startServices']): NodeAdapters['startServices'] {
  return async (parts) => {
    const services = await startServices(parts);
    const warned = new Set<string>();
    return {
      ...services,
      makeSpec(inputs) {
        const { pod } = inputs;
        if (!warned.has(pod.metadata.uid)) {
          warned.add(pod.metadata.uid);
          parts.events.pod(pod, 'Warning', NOT_RUN, EXPLANATION);
        }
        return services.makeSpec(inputs);
      },
      volumes: {
        ...services.volumes,
        tearDown(podUid) {
          warned.delete(podUid);
          return services.volumes.tearDown(podUid);
        },
      },
    };
  };
}
