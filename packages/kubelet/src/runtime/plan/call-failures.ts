/** How upstream logs a failed call of the runtime, by CRI's method. Upstream: k8s.io/cri-client/pkg. */
export const failureMessages: Readonly<Record<string, string>> = {
  Version: 'Version from runtime service failed',
  Status: 'Status from runtime service failed',
  RunPodSandbox: 'RunPodSandbox from runtime service failed',
  StopPodSandbox: 'StopPodSandbox from runtime service failed',
  RemovePodSandbox: 'RemovePodSandbox from runtime service failed',
  ListPodSandbox: 'ListPodSandbox with filter from runtime service failed',
  CreateContainer: 'CreateContainer in sandbox from runtime service failed',
  StartContainer: 'StartContainer from runtime service failed',
  StopContainer: 'StopContainer from runtime service failed',
  RemoveContainer: 'RemoveContainer from runtime service failed',
  ListContainers: 'ListContainers with filter from runtime service failed',
  ContainerStatus: 'ContainerStatus from runtime service failed',
  ExecSync: 'ExecSync cmd from runtime service failed',
  ImageStatus: 'Get ImageStatus from image service failed',
  PullImage: 'PullImage from image service failed',
};
