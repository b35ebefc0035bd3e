import { Exit, Failure } from '@wherry/kubectl/failure';
import type { ContainerRecord } from '../container/record.ts';
import { rejectCopy } from '../daemons/origin.ts';
import { onHost } from './on-host.ts';
import type { Provider, Target } from './provider.ts';

const outside = () => import('./container-operations.ts');

/** A cluster inside a container. It shares `up` and `down` with the host, since they also make and find the record. */
export function inContainer(target: Target, record: ContainerRecord): Provider {
  const { context, name, layout } = target;
  const container = async () =>
    new (await import('../container/cluster-container.ts')).ClusterContainer(context, layout, record);
  return {
    ...onHost(target),
    joinObstacle:
      'a cluster inside a container is published on 127.0.0.1 only. Start one as root on Linux, with --bind-address 0.0.0.0',
    doctor: async (output) => (await outside()).doctor(context, await container(), output),
    loadImage: async (source) => (await outside()).loadImage(context, await container(), name, source),
    importFolder: async (...args) => (await outside()).importFolder(context, await container(), name, ...args),
    copyLogs: async (folder) => (await outside()).copyLogs(await container(), folder),
    cluster: async () => (await import('../processes/process-cluster.ts')).processCluster(context, layout),
    async enter({ refusal, status, needsOnlyFolder: _, ...command } = {}) {
      if (status !== undefined) {
        return (await outside()).forwardStatus(context, await container(), status.output);
      }
      if (refusal !== undefined) {
        throw new Failure(refusal);
      }
      rejectCopy(layout);
      const { forward } = await import('../container/forward.ts');
      throw new Exit(await forward(context, layout, record, { words: context.words, ...command }));
    },
  };
}
