// The client for a CSI driver's Node service.
// Upstream: pkg/volume/csi/csi_client.go.

import type { Clock } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { timed } from '../../metrics/timed.ts';
import { GrpcClient, type Method, methodsOf } from '../../plugins/grpc-client.ts';
import type { NodeCapabilities } from '../plan/csi-request.ts';
import type { ObserveCall } from './call-metrics.ts';
import {
  csiMessages,
  type ExpandRequest,
  type NodeInfo,
  type PluginInfo,
  type PublishRequest,
  type StageRequest,
} from './messages.ts';

const node = methodsOf('csi.v1.Node');

const methods = {
  info: node('NodeGetInfo', 'Nothing', 'NodeGetInfoResponse'),
  capabilities: node('NodeGetCapabilities', 'Nothing', 'NodeGetCapabilitiesResponse'),
  stage: node('NodeStageVolume', 'NodeStageVolumeRequest'),
  unstage: node('NodeUnstageVolume', 'NodeUnstageVolumeRequest'),
  publish: node('NodePublishVolume', 'NodePublishVolumeRequest'),
  unpublish: node('NodeUnpublishVolume', 'NodeUnpublishVolumeRequest'),
  expand: node('NodeExpandVolume', 'NodeExpandVolumeRequest'),
};

/** Upstream's csiTimeout. */
const CALL_MS_MAX = 120_000;
const QUERY_MS_MAX = 15_000;
/** By default gRPC would wait up to two minutes before it connects to a driver that is back. */
const RECONNECT_MS_MAX = 1_000;
/** Values of NodeServiceCapability. */
const STAGE_UNSTAGE_VOLUME = 1;
const EXPAND_VOLUME = 3;
const SINGLE_NODE_MULTI_WRITER = 5;
const VOLUME_MOUNT_GROUP = 6;

export class CsiDriver implements Disposable {
  readonly #client: GrpcClient;
  readonly #signal: AbortSignal;
  readonly #clock: Clock;
  readonly #observe: ObserveCall | undefined;

  /** @param signal cancels all calls */
  constructor(socketPath: string, clock: Clock, signal: AbortSignal, observe?: ObserveCall) {
    this.#clock = clock;
    this.#observe = observe;
    const options = { 'grpc.max_reconnect_backoff_ms': RECONNECT_MS_MAX };
    this.#client = new GrpcClient(socketPath, csiMessages, clock, options);
    this.#signal = signal;
  }

  #call<T>(method: Method, request: object): Promise<T> {
    const call = (): Promise<T> => this.#client.call(method, request, CALL_MS_MAX, this.#signal);
    return timed(this.#clock, call, (seconds, failure) => this.#observe?.(method.path, seconds, failure));
  }

  info(): Promise<NodeInfo> {
    return this.#call(methods.info, {});
  }

  /** The capabilities are not cached, since a driver can be replaced without registering again. */
  async capabilities(): Promise<NodeCapabilities> {
    type Answer = { readonly capabilities: readonly { readonly rpc?: { readonly type: number } }[] };
    const answer = await this.#call<Answer>(methods.capabilities, {});
    const types = new Set(answer.capabilities.map(({ rpc }) => rpc?.type));
    return {
      stage: types.has(STAGE_UNSTAGE_VOLUME),
      expand: types.has(EXPAND_VOLUME),
      countsWriters: types.has(SINGLE_NODE_MULTI_WRITER),
      mountGroup: types.has(VOLUME_MOUNT_GROUP),
    };
  }

  async stage(request: StageRequest): Promise<void> {
    await this.#call(methods.stage, request);
  }

  async unstage(volumeId: string, stagingTargetPath: string): Promise<void> {
    await this.#call(methods.unstage, { volumeId, stagingTargetPath });
  }

  async publish(request: PublishRequest): Promise<void> {
    await this.#call(methods.publish, request);
  }

  async unpublish(volumeId: string, targetPath: string): Promise<void> {
    await this.#call(methods.unpublish, { volumeId, targetPath });
  }

  async expand(request: ExpandRequest): Promise<void> {
    await this.#call(methods.expand, request);
  }

  [Symbol.dispose](): void {
    this.#client[Symbol.dispose]();
  }
}

const registration = methodsOf('pluginregistration.Registration');

/**
 * The plugin registration handshake: calls GetInfo, runs `accept`, and reports the result with
 * NotifyRegistrationStatus.
 */
export async function registerPlugin<T>(
  socketPath: string,
  clock: Clock,
  signal: AbortSignal,
  accept: (info: PluginInfo) => Promise<T>,
): Promise<T> {
  using client = new GrpcClient(socketPath, csiMessages, clock);
  const getInfo = registration('GetInfo', 'Nothing', 'PluginInfo');
  const notify = registration('NotifyRegistrationStatus', 'RegistrationStatus');
  const info = await client.call<PluginInfo>(getInfo, {}, QUERY_MS_MAX, signal);
  let accepted: T;
  try {
    accepted = await accept(info);
  } catch (error) {
    await client.call(notify, { pluginRegistered: false, error: messageOf(error) }, QUERY_MS_MAX, signal);
    throw error;
  }
  await client.call(notify, { pluginRegistered: true, error: '' }, QUERY_MS_MAX, signal);
  return accepted;
}
