// A container's termination message: the file that it wrote, or with FallbackToLogsOnError the end of its log.
// Upstream: pkg/kubelet/kuberuntime/kuberuntime_container.go, getTerminationMessage.

import type { Container } from '@wherry/api';
import { messageOf } from '@wherry/formats';
import { containerNamed, everyContainer } from '../podspec/pod-containers.ts';
import type { RuntimeContainer, RuntimePod } from '../runtime/plan/runtime-state.ts';
import type { Runtime } from '../runtime/runtime.ts';
import type { PodFiles, PodState } from './pod-environment.ts';

/** Upstream's limits. */
const FILE_BYTES_MAX = 4096;
const LOG_BYTES_MAX = 2048;
const LOG_LINES = 80;
/** Shared evenly among the pod's containers. */
const POD_BYTES_MAX = 12 * 1024;

async function logTail(runtime: Runtime, id: string): Promise<Buffer> {
  const options = { follow: false, timestamps: false, tailLines: LOG_LINES, sinceMs: undefined };
  try {
    let tail = Buffer.alloc(0);
    const log = await runtime.logs(id, options, new AbortController().signal);
    for await (const chunk of log) {
      tail = Buffer.concat([tail, chunk]).subarray(-LOG_BYTES_MAX);
    }
    return tail;
  } catch (error) {
    return Buffer.from(`Error on reading termination message from logs: ${messageOf(error)}`);
  }
}

async function readMessage(
  container: RuntimeContainer,
  spec: Container | undefined,
  runtime: Runtime,
  files: PodFiles,
): Promise<Buffer> {
  const written = (await files.terminationMessage(container, FILE_BYTES_MAX)) ?? Buffer.alloc(0);
  const failed = (container.exitCode ?? 0) !== 0;
  if (written.length > 0 || !failed || spec?.terminationMessagePolicy !== 'FallbackToLogsOnError') {
    return written;
  }
  return logTail(runtime, container.id);
}

/** Adds the termination messages to the pod's exited containers. */
export async function withTerminationMessages(
  state: PodState,
  pod: RuntimePod,
  runtime: Runtime,
  files: PodFiles | undefined,
): Promise<RuntimePod> {
  if (files === undefined) {
    return pod;
  }
  const containers = await Promise.all(
    pod.containers.map(async (container) => {
      if (container.phase !== 'exited' || container.message !== undefined) {
        return container;
      }
      let message = state.messages.get(container.id);
      if (message === undefined) {
        const spec = containerNamed(state.pod, container.name);
        const bytesMax = POD_BYTES_MAX / Math.max(1, everyContainer(state.pod).length);
        message = (await readMessage(container, spec, runtime, files)).subarray(0, bytesMax).toString('utf8');
        state.messages.set(container.id, message);
      }
      return message === '' ? container : { ...container, message };
    }),
  );
  for (const id of state.messages.keys()) {
    if (!pod.containers.some((container) => container.id === id)) {
      state.messages.delete(id);
    }
  }
  return { ...pod, containers };
}
