// The DRA driver of a hollow node: it publishes as many devices as an annotation of the Node asks for.
import { controllerReference, type Node, type ResourceSlice, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { type Clock, type Logger, pause, type Scope } from '@wherry/daemon';
import { deleteSlices } from '../claims/delete-slices.ts';

const ANNOTATION = 'hollow.wherry.io/devices';
/** The driver and the devices of the tasks on kubernetes.io, and of examples/dra-driver.yaml. */
const DRIVER = 'driver.example.com';
/** The most devices of one ResourceSlice. */
const DEVICES_MAX = 128;
const RETRY_MS = 5_000;

export interface SimulatedDevicesOptions {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
}

/** @returns a function to call with each version of the node */
export function simulateDevices({ client, clock, logger, scope }: SimulatedDevicesOptions): (node: Node) => void {
  /** The node's uid is part of the state, because a slice is deleted with its owner. */
  const stateOf = ({ metadata }: Node) => {
    const count = metadata?.annotations?.[ANNOTATION];
    return count === undefined ? undefined : `${metadata?.uid} ${count}`;
  };
  let latest: Node = {};
  let published: string | undefined;
  let isRunning = false;
  const publish = async (node: Node, signal: AbortSignal) => {
    const { name = '', annotations } = node.metadata ?? {};
    const text = annotations?.[ANNOTATION] ?? '0';
    if (!/^\d+$/.test(text) || Number(text) > DEVICES_MAX) {
      logger.warn({ node: name, value: text }, `${ANNOTATION} must be a number from 0 to ${DEVICES_MAX}`);
      return;
    }
    await deleteSlices(client, name, signal, DRIVER);
    if (Number(text) > 0) {
      await client.create(resources.resourceslices, sliceOf(node, Number(text)), { signal });
    }
  };
  return (node) => {
    latest = node;
    if (isRunning || stateOf(node) === published) {
      return;
    }
    isRunning = true;
    scope.run('publish devices', async (signal) => {
      while (stateOf(latest) !== published && !signal.aborted) {
        const wanted = latest;
        try {
          await publish(wanted, signal);
          published = stateOf(wanted);
        } catch (error) {
          published = 'unknown';
          if (!signal.aborted) {
            logger.warn({ err: error }, 'cannot publish simulated devices, will retry');
          }
          await pause(clock, RETRY_MS, signal);
        }
      }
      isRunning = false;
    });
  };
}

function sliceOf(node: Node, count: number): ResourceSlice {
  const nodeName = node.metadata?.name ?? '';
  const devices = Array.from({ length: count }, (_, index) => ({
    name: `gpu-${index}`,
    attributes: { type: { string: 'gpu' }, index: { int: index }, numa: { int: index % 2 } },
    capacity: { memory: { value: '64Gi' } },
  }));
  const owner = { ...controllerReference(resources.nodes, node), blockOwnerDeletion: false };
  return {
    metadata: { name: `${nodeName}-${DRIVER}`, ownerReferences: [owner] },
    spec: { driver: DRIVER, nodeName, pool: { name: nodeName, generation: 1, resourceSliceCount: 1 }, devices },
  };
}
