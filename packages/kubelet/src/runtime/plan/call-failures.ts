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

/** The field with which that line names the call's subject. */
const subjectFields: Readonly<Record<string, string>> = {
  StopPodSandbox: 'podSandboxID',
  RemovePodSandbox: 'podSandboxID',
  CreateContainer: 'podSandboxID',
  StartContainer: 'containerID',
  StopContainer: 'containerID',
  RemoveContainer: 'containerID',
  ContainerStatus: 'containerID',
  ExecSync: 'containerID',
  ImageStatus: 'image',
  PullImage: 'image',
};

/**
 * @param subject the ID of the sandbox or the container, or the name of the image
 * @param command that of `ExecSync`
 */
export function failureFields(method: string, subject: unknown, command: unknown): Record<string, unknown> {
  const field = subjectFields[method];
  return {
    ...(field !== undefined && typeof subject === 'string' && { [field]: subject }),
    ...(method === 'ExecSync' && { cmd: command }),
  };
}
