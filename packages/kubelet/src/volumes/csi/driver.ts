// The client for a CSI driver's Node service.
// Upstream: pkg/volume/csi/csi_client.go.

import type { Clock } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { methodsOf, PluginClient } from '../../plugins/plugin-client.ts';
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
const VOLUME_MS_MAX = 120_000;
const QUERY_MS_MAX = 15_000;
/** Some of NodeServiceCapability: STAGE_UNSTAGE_VOLUME, EXPAND_VOLUME. */
const capabilities = { stage: 1, expand: 3 };

export class CsiDriver implements Disposable {
  readonly #client: PluginClient;
  #capabilities: ReadonlySet<number> | undefined;

  constructor(socketPath: string, clock: Clock) {
    this.#client = new PluginClient(socketPath, csiMessages, clock);
  }

  info(): Promise<NodeInfo> {
    return this.#client.call(methods.info, {}, QUERY_MS_MAX);
  }

  /** Whether the driver has a node capability. The list is read once. */
  async can(capability: keyof typeof capabilities): Promise<boolean> {
    if (this.#capabilities === undefined) {
      type Answer = { readonly capabilities: readonly { readonly rpc?: { readonly type: number } }[] };
      const answer = await this.#client.call<Answer>(methods.capabilities, {}, QUERY_MS_MAX);
      this.#capabilities = new Set(answer.capabilities.flatMap(({ rpc }) => rpc?.type ?? []));
    }
    return this.#capabilities.has(capabilities[capability]);
  }

  async stage(request: StageRequest): Promise<void> {
    await this.#client.call(methods.stage, request, VOLUME_MS_MAX);
  }

  async unstage(volumeId: string, stagingTargetPath: string): Promise<void> {
    await this.#client.call(methods.unstage, { volumeId, stagingTargetPath }, VOLUME_MS_MAX);
  }

  async publish(request: PublishRequest): Promise<void> {
    await this.#client.call(methods.publish, request, VOLUME_MS_MAX);
  }

  async unpublish(volumeId: string, targetPath: string): Promise<void> {
    await this.#client.call(methods.unpublish, { volumeId, targetPath }, VOLUME_MS_MAX);
  }

  async expand(request: ExpandRequest): Promise<void> {
    await this.#client.call(methods.expand, request, VOLUME_MS_MAX);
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
export async function registerPlugin(
  socketPath: string,
  clock: Clock,
  accept: (info: PluginInfo) => Promise<void>,
): Promise<void> {
  using client = new PluginClient(socketPath, csiMessages, clock);
  const getInfo = registration('GetInfo', 'Nothing', 'PluginInfo');
  const notify = registration('NotifyRegistrationStatus', 'RegistrationStatus');
  const info = await client.call<PluginInfo>(getInfo, {}, QUERY_MS_MAX);
  try {
    await accept(info);
  } catch (error) {
    await client.call(notify, { pluginRegistered: false, error: messageOf(error) }, QUERY_MS_MAX);
    throw error;
  }
  await client.call(notify, { pluginRegistered: true, error: '' }, QUERY_MS_MAX);
}
