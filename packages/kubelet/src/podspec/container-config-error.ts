/**
 * The spec cannot be resolved, for example a Secret is missing. The container waits with `CreateContainerConfigError`.
 */
export class ContainerConfigError extends Error {
  override readonly name = 'ContainerConfigError';
}
