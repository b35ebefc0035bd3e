import type { NodeSystemInfo } from '@wherry/api';

export interface HostCapacity {
  readonly cpuMillis: number;
  readonly memoryBytes: number;
  readonly diskBytes: number;
}

/** What a kubelet reports about its machine. */
export interface MachineInfo extends HostCapacity {
  /** The architecture as Go names it. */
  readonly architecture: string;
  /** Whether the kernel enforces AppArmor profiles. */
  readonly hasAppArmor: boolean;
  systemInfo(runtimeVersion: string): Promise<NodeSystemInfo>;
}
