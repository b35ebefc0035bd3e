// The messages of the Container Storage Interface (v1) and of plugin registration that a kubelet needs.
import { MessageSet, type Messages } from '../../plugins/message-set.ts';

const csi: Messages = {
  Nothing: {},
  BlockVolume: {},
  MountVolume: { fsType: [1, 'string'], mountFlags: [2, 'string[]'], volumeMountGroup: [3, 'string'] },
  AccessMode: { mode: [1, 'int32'] },
  VolumeCapability: { block: [1, 'BlockVolume'], mount: [2, 'MountVolume'], accessMode: [3, 'AccessMode'] },
  NodeStageVolumeRequest: {
    volumeId: [1, 'string'],
    publishContext: [2, 'text-map'],
    stagingTargetPath: [3, 'string'],
    volumeCapability: [4, 'VolumeCapability'],
    secrets: [5, 'text-map'],
    volumeContext: [6, 'text-map'],
  },
  NodeUnstageVolumeRequest: { volumeId: [1, 'string'], stagingTargetPath: [2, 'string'] },
  NodePublishVolumeRequest: {
    volumeId: [1, 'string'],
    publishContext: [2, 'text-map'],
    stagingTargetPath: [3, 'string'],
    targetPath: [4, 'string'],
    volumeCapability: [5, 'VolumeCapability'],
    readonly: [6, 'bool'],
    secrets: [7, 'text-map'],
    volumeContext: [8, 'text-map'],
  },
  NodeUnpublishVolumeRequest: { volumeId: [1, 'string'], targetPath: [2, 'string'] },
  Rpc: { type: [1, 'int32'] },
  NodeServiceCapability: { rpc: [1, 'Rpc'] },
  NodeGetCapabilitiesResponse: { capabilities: [1, 'NodeServiceCapability[]'] },
  Topology: { segments: [1, 'text-map'] },
  CapacityRange: { requiredBytes: [1, 'int64'], limitBytes: [2, 'int64'] },
  NodeExpandVolumeRequest: {
    volumeId: [1, 'string'],
    volumePath: [2, 'string'],
    capacityRange: [3, 'CapacityRange'],
    stagingTargetPath: [4, 'string'],
    volumeCapability: [5, 'VolumeCapability'],
    secrets: [6, 'text-map'],
  },
  NodeGetInfoResponse: {
    nodeId: [1, 'string'],
    maxVolumesPerNode: [2, 'int64'],
    accessibleTopology: [3, 'Topology'],
  },
  PluginInfo: {
    type: [1, 'string'],
    name: [2, 'string'],
    endpoint: [3, 'string'],
    supportedVersions: [4, 'string[]'],
  },
  RegistrationStatus: { pluginRegistered: [1, 'bool'], error: [2, 'string'] },
};

export const csiMessages = new MessageSet(csi);

export type TextMap = Readonly<Record<string, string>>;

export interface VolumeCapability {
  readonly block?: object;
  readonly mount?: {
    readonly fsType: string;
    readonly mountFlags: readonly string[];
    readonly volumeMountGroup?: string;
  };
  readonly accessMode: { readonly mode: number };
}

export interface StageRequest {
  readonly volumeId: string;
  readonly publishContext: TextMap;
  readonly stagingTargetPath: string;
  readonly volumeCapability: VolumeCapability;
  readonly secrets: TextMap;
  readonly volumeContext: TextMap;
}

export interface PublishRequest extends StageRequest {
  readonly targetPath: string;
  readonly readonly: boolean;
}

export interface ExpandRequest {
  readonly volumeId: string;
  readonly volumePath: string;
  readonly stagingTargetPath: string;
  readonly volumeCapability: VolumeCapability;
  readonly capacityRange: { readonly requiredBytes: number };
  readonly secrets: TextMap;
}

export interface NodeInfo {
  readonly nodeId: string;
  readonly maxVolumesPerNode: number;
  readonly accessibleTopology?: { readonly segments: TextMap };
}

export interface PluginInfo {
  readonly type: string;
  readonly name: string;
  readonly endpoint: string;
  readonly supportedVersions: readonly string[];
}
