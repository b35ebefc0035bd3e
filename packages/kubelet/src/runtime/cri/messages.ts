// The messages of the Container Runtime Interface (k8s.io/cri-api, runtime.v1) that the kubelet uses. Enums are int32.
import { MessageSet } from '../../plugins/message-set.ts';

export const criMessages = new MessageSet({
  Nothing: {},
  Id: { id: [1, 'string'] },
  Number: { value: [1, 'int64'] },
  StatusRequest: { id: [1, 'string'], verbose: [2, 'bool'] },
  Version: { name: [2, 'string'], version: [3, 'string'] },
  Condition: { type: [1, 'string'], status: [2, 'bool'], reason: [3, 'string'], message: [4, 'string'] },
  Conditions: { conditions: [1, 'Condition[]'] },
  Features: { supplementalGroupsPolicy: [1, 'bool'] },
  RuntimeStatus: { status: [1, 'Conditions'], features: [4, 'Features'] },
  RuntimeConfig: { linux: [1, 'Number'] },
  NetworkConfig: { podCidr: [1, 'string'] },
  NewRuntimeConfig: { network: [1, 'NetworkConfig'] },
  UpdateRuntimeConfig: { config: [1, 'NewRuntimeConfig'] },

  Namespaces: { network: [1, 'int32'], pid: [2, 'int32'], ipc: [3, 'int32'], targetId: [4, 'string'] },
  SeLinux: { user: [1, 'string'], role: [2, 'string'], type: [3, 'string'], level: [4, 'string'] },
  Profile: { type: [1, 'int32'], localhostRef: [2, 'string'] },
  Port: { protocol: [1, 'int32'], containerPort: [2, 'int32'], hostPort: [3, 'int32'], hostIp: [4, 'string'] },
  SandboxSecurity: {
    namespaces: [1, 'Namespaces'],
    seLinux: [2, 'SeLinux'],
    privileged: [6, 'bool'],
    seccomp: [9, 'Profile'],
  },
  LinuxSandbox: { cgroupParent: [1, 'string'], security: [2, 'SandboxSecurity'], sysctls: [3, 'text-map'] },
  SandboxMetadata: { name: [1, 'string'], uid: [2, 'string'], namespace: [3, 'string'], attempt: [4, 'uint32'] },
  DnsConfig: { nameservers: [1, 'string[]'], searches: [2, 'string[]'], options: [3, 'string[]'] },
  SandboxConfig: {
    metadata: [1, 'SandboxMetadata'],
    hostname: [2, 'string'],
    logDirectory: [3, 'string'],
    resolver: [4, 'DnsConfig'],
    ports: [5, 'Port[]'],
    labels: [6, 'text-map'],
    annotations: [7, 'text-map'],
    linux: [8, 'LinuxSandbox'],
  },
  RunSandbox: { config: [1, 'SandboxConfig'], runtimeHandler: [2, 'string'] },
  SandboxNetwork: { ip: [1, 'string'], additionalIps: [2, 'Id[]'] },
  SandboxNamespaces: { options: [2, 'Namespaces'] },
  LinuxSandboxStatus: { namespaces: [1, 'SandboxNamespaces'] },
  SandboxStatus: {
    id: [1, 'string'],
    metadata: [2, 'SandboxMetadata'],
    state: [3, 'int32'],
    createdAt: [4, 'int64'],
    network: [5, 'SandboxNetwork'],
    linux: [6, 'LinuxSandboxStatus'],
    labels: [7, 'text-map'],
    annotations: [8, 'text-map'],
  },
  SandboxStatusResponse: { status: [1, 'SandboxStatus'], info: [2, 'text-map'] },
  SandboxFilter: { labels: [3, 'text-map'] },
  ListSandboxes: { filter: [1, 'SandboxFilter'] },
  Sandbox: { id: [1, 'string'], state: [3, 'int32'], labels: [5, 'text-map'] },
  Sandboxes: { items: [1, 'Sandbox[]'] },

  ImageSpec: { image: [1, 'string'], userSpecifiedImage: [18, 'string'] },
  Variable: { key: [1, 'string'], value: [2, 'string'] },
  Mount: {
    containerPath: [1, 'string'],
    hostPath: [2, 'string'],
    readOnly: [3, 'bool'],
    relabel: [4, 'bool'],
    propagation: [5, 'int32'],
  },
  Device: { containerPath: [1, 'string'], hostPath: [2, 'string'], permissions: [3, 'string'] },
  Resources: {
    cpuPeriodMicros: [1, 'int64'],
    cpuQuotaMicros: [2, 'int64'],
    cpuShares: [3, 'int64'],
    memoryBytes: [4, 'int64'],
    oomScoreAdj: [5, 'int64'],
    unified: [9, 'text-map'],
    memorySwapBytes: [10, 'int64'],
  },
  Capabilities: { add: [1, 'string[]'], drop: [2, 'string[]'] },
  ContainerSecurity: {
    capabilities: [1, 'Capabilities'],
    privileged: [2, 'bool'],
    namespaces: [3, 'Namespaces'],
    seLinux: [4, 'SeLinux'],
    user: [5, 'Number'],
    userName: [6, 'string'],
    readOnlyRoot: [7, 'bool'],
    supplementalGroups: [8, 'int64[]'],
    noNewPrivileges: [11, 'bool'],
    group: [12, 'Number'],
    maskedPaths: [13, 'string[]'],
    readOnlyPaths: [14, 'string[]'],
    seccomp: [15, 'Profile'],
    appArmor: [16, 'Profile'],
    supplementalGroupsPolicy: [17, 'int32'],
  },
  LinuxContainer: { resources: [1, 'Resources'], security: [2, 'ContainerSecurity'] },
  ContainerMetadata: { name: [1, 'string'], attempt: [2, 'uint32'] },
  CdiDevice: { name: [1, 'string'] },
  ContainerConfig: {
    metadata: [1, 'ContainerMetadata'],
    image: [2, 'ImageSpec'],
    command: [3, 'string[]'],
    args: [4, 'string[]'],
    workingDir: [5, 'string'],
    environment: [6, 'Variable[]'],
    mounts: [7, 'Mount[]'],
    devices: [8, 'Device[]'],
    labels: [9, 'text-map'],
    annotations: [10, 'text-map'],
    logPath: [11, 'string'],
    stdin: [12, 'bool'],
    stdinOnce: [13, 'bool'],
    tty: [14, 'bool'],
    linux: [15, 'LinuxContainer'],
    cdiDevices: [17, 'CdiDevice[]'],
    stopSignal: [18, 'int32'],
  },
  CreateContainer: { sandboxId: [1, 'string'], config: [2, 'ContainerConfig'], sandboxConfig: [3, 'SandboxConfig'] },
  StopContainer: { id: [1, 'string'], timeoutSeconds: [2, 'int64'] },
  UpdateContainer: { id: [1, 'string'], resources: [2, 'Resources'] },
  ContainerFilter: { sandboxId: [3, 'string'], labels: [4, 'text-map'] },
  ListContainers: { filter: [1, 'ContainerFilter'] },
  Container: {
    id: [1, 'string'],
    imageRef: [5, 'string'],
    state: [6, 'int32'],
    labels: [8, 'text-map'],
    imageId: [10, 'string'],
  },
  Containers: { items: [1, 'Container[]'] },
  ContainerResources: { linux: [1, 'Resources'] },
  ContainerStatus: {
    id: [1, 'string'],
    metadata: [2, 'ContainerMetadata'],
    state: [3, 'int32'],
    createdAt: [4, 'int64'],
    startedAt: [5, 'int64'],
    finishedAt: [6, 'int64'],
    exitCode: [7, 'int32'],
    image: [8, 'ImageSpec'],
    imageRef: [9, 'string'],
    reason: [10, 'string'],
    message: [11, 'string'],
    labels: [12, 'text-map'],
    annotations: [13, 'text-map'],
    mounts: [14, 'Mount[]'],
    logPath: [15, 'string'],
    resources: [16, 'ContainerResources'],
  },
  ContainerStatusResponse: { status: [1, 'ContainerStatus'], info: [2, 'text-map'] },

  ExecSync: { id: [1, 'string'], command: [2, 'string[]'], timeoutSeconds: [3, 'int64'] },
  ExecResult: { stdout: [1, 'bytes'], stderr: [2, 'bytes'], exitCode: [3, 'int32'] },
  Exec: {
    id: [1, 'string'],
    command: [2, 'string[]'],
    tty: [3, 'bool'],
    stdin: [4, 'bool'],
    stdout: [5, 'bool'],
    stderr: [6, 'bool'],
  },
  Attach: { id: [1, 'string'], stdin: [2, 'bool'], tty: [3, 'bool'], stdout: [4, 'bool'], stderr: [5, 'bool'] },
  Url: { url: [1, 'string'] },

  Image: {
    id: [1, 'string'],
    tags: [2, 'string[]'],
    digests: [3, 'string[]'],
    size: [4, 'uint64'],
    uid: [5, 'Number'],
    userName: [6, 'string'],
    pinned: [8, 'bool'],
  },
  Images: { items: [1, 'Image[]'] },
  ImageStatus: { image: [1, 'Image'] },
  Auth: { username: [1, 'string'], password: [2, 'string'] },
  ImageRequest: { image: [1, 'ImageSpec'], auth: [2, 'Auth'] },
});

type Texts = Readonly<Record<string, string>>;

/** A sandbox or a container in a list. */
export interface Listed {
  readonly id: string;
  readonly state: number;
  readonly labels: Texts;
}

type Namespaces = Readonly<Record<'network' | 'pid' | 'ipc', number>>;

/** Times are in nanoseconds. */
export interface SandboxStatus extends Listed {
  readonly metadata: { readonly attempt: number } | null;
  readonly linux: { readonly namespaces: { readonly options: Namespaces | null } | null } | null;
  readonly createdAt: number;
  readonly network: { readonly ip: string; readonly additionalIps: readonly { readonly id: string }[] } | null;
  readonly annotations: Texts;
}

export interface ContainerStatus extends Listed {
  readonly metadata: { readonly name: string; readonly attempt: number } | null;
  readonly image: { readonly image: string; readonly userSpecifiedImage: string } | null;
  readonly imageRef: string;
  readonly annotations: Texts;
  readonly createdAt: number;
  readonly startedAt: number;
  readonly finishedAt: number;
  readonly exitCode: number;
  readonly reason: string;
  readonly message: string;
  readonly mounts: readonly { readonly containerPath: string; readonly hostPath: string }[];
  readonly logPath: string;
  readonly resources: { readonly linux: Record<'cpuShares' | 'cpuQuotaMicros' | 'memoryBytes', number> | null } | null;
}

export interface Image {
  readonly id: string;
  readonly tags: readonly string[];
  readonly digests: readonly string[];
  readonly size: number;
  readonly uid: { readonly value: number } | null;
  readonly userName: string;
  readonly pinned: boolean;
}

interface Responses {
  Nothing: object;
  Id: { readonly id: string };
  Url: { readonly url: string };
  Version: { readonly name: string; readonly version: string };
  RuntimeStatus: {
    readonly status: {
      readonly conditions: readonly { type: string; status: boolean; reason: string; message: string }[];
    };
    readonly features: { readonly supplementalGroupsPolicy: boolean } | null;
  };
  RuntimeConfig: { readonly linux: { readonly value: number } | null };
  Sandboxes: { readonly items: readonly Listed[] };
  SandboxStatusResponse: { readonly status: SandboxStatus; readonly info: Texts };
  Containers: { readonly items: readonly (Listed & { readonly imageRef: string; readonly imageId: string })[] };
  ContainerStatusResponse: { readonly status: ContainerStatus; readonly info: Texts };
  ExecResult: { readonly stdout: Uint8Array; readonly stderr: Uint8Array; readonly exitCode: number };
  Images: { readonly items: readonly Image[] };
  ImageStatus: { readonly image: Image | null };
}

/** Request and response of each method. Those with "Image" in their name belong to the ImageService. */
export const criMethods = {
  Version: ['Nothing', 'Version'],
  Status: ['Nothing', 'RuntimeStatus'],
  RuntimeConfig: ['Nothing', 'RuntimeConfig'],
  UpdateRuntimeConfig: ['UpdateRuntimeConfig', 'Nothing'],
  RunPodSandbox: ['RunSandbox', 'Id'],
  StopPodSandbox: ['Id', 'Nothing'],
  RemovePodSandbox: ['Id', 'Nothing'],
  PodSandboxStatus: ['StatusRequest', 'SandboxStatusResponse'],
  ListPodSandbox: ['ListSandboxes', 'Sandboxes'],
  CreateContainer: ['CreateContainer', 'Id'],
  StartContainer: ['Id', 'Nothing'],
  StopContainer: ['StopContainer', 'Nothing'],
  RemoveContainer: ['Id', 'Nothing'],
  ListContainers: ['ListContainers', 'Containers'],
  ContainerStatus: ['StatusRequest', 'ContainerStatusResponse'],
  UpdateContainerResources: ['UpdateContainer', 'Nothing'],
  ReopenContainerLog: ['Id', 'Nothing'],
  ExecSync: ['ExecSync', 'ExecResult'],
  Exec: ['Exec', 'Url'],
  Attach: ['Attach', 'Url'],
  ListImages: ['Nothing', 'Images'],
  ImageStatus: ['ImageRequest', 'ImageStatus'],
  PullImage: ['ImageRequest', 'Id'],
  RemoveImage: ['ImageRequest', 'Nothing'],
} as const satisfies Record<string, readonly [string, keyof Responses]>;

export type CriMethod = keyof typeof criMethods;
export type ResponseOf<Method extends CriMethod> = Responses[(typeof criMethods)[Method][1]];

export const SANDBOX_READY = 0;
/** The index of a phase is its number in CRI's ContainerState enum. */
export const containerPhases = ['created', 'running', 'exited', 'unknown'] as const;
