// The messages of the device plugin API (v1beta1) that a kubelet needs.

import { methodsOf } from '../plugins/grpc-client.ts';
import { MessageSet } from '../plugins/message-set.ts';

export const deviceMessages = new MessageSet({
  Nothing: {},
  Options: { preStartRequired: [1, 'bool'], getPreferredAllocationAvailable: [2, 'bool'] },
  RegisterRequest: {
    version: [1, 'string'],
    endpoint: [2, 'string'],
    resourceName: [3, 'string'],
    options: [4, 'Options'],
  },
  Device: { id: [1, 'string'], health: [2, 'string'] },
  DeviceList: { devices: [1, 'Device[]'] },
  DeviceIds: { ids: [1, 'string[]'] },
  AllocateRequest: { containers: [1, 'DeviceIds[]'] },
  PluginMount: { containerPath: [1, 'string'], hostPath: [2, 'string'], readOnly: [3, 'bool'] },
  DeviceFile: { containerPath: [1, 'string'], hostPath: [2, 'string'], permissions: [3, 'string'] },
  CdiDevice: { name: [1, 'string'] },
  ContainerAllocation: {
    environment: [1, 'text-map'],
    mounts: [2, 'PluginMount[]'],
    devices: [3, 'DeviceFile[]'],
    annotations: [4, 'text-map'],
    cdiDevices: [5, 'CdiDevice[]'],
  },
  AllocateResponse: { containers: [1, 'ContainerAllocation[]'] },
  PreferredRequest: { available: [1, 'string[]'], mustInclude: [2, 'string[]'], size: [3, 'int32'] },
  PreferredAllocationRequest: { containers: [1, 'PreferredRequest[]'] },
  PreferredAllocationResponse: { containers: [1, 'DeviceIds[]'] },
});

export interface RegisterRequest {
  readonly version: string;
  /** Name of the plugin's socket in the device-plugins directory. */
  readonly endpoint: string;
  readonly resourceName: string;
  readonly options?: { readonly preStartRequired: boolean; readonly getPreferredAllocationAvailable: boolean };
}

export interface DeviceList {
  readonly devices: readonly { readonly id: string; readonly health: string }[];
}

export interface ContainerAllocation {
  readonly environment: Readonly<Record<string, string>>;
  readonly mounts: readonly { readonly containerPath: string; readonly hostPath: string; readonly readOnly: boolean }[];
  readonly devices: readonly {
    readonly containerPath: string;
    readonly hostPath: string;
    /** Any of the letters `r`, `w` and `m`. */
    readonly permissions: string;
  }[];
  readonly annotations: Readonly<Record<string, string>>;
  readonly cdiDevices: readonly { readonly name: string }[];
}

const method = methodsOf('v1beta1.DevicePlugin');

export const methods = {
  list: method('ListAndWatch', 'Nothing', 'DeviceList'),
  allocate: method('Allocate', 'AllocateRequest', 'AllocateResponse'),
  prefer: method('GetPreferredAllocation', 'PreferredAllocationRequest', 'PreferredAllocationResponse'),
  preStart: method('PreStartContainer', 'DeviceIds', 'Nothing'),
};
