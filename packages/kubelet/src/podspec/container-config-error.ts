/**
 * The spec cannot be resolved, for example a Secret is missing. The container waits with `CreateContainerConfigError`.
 */
export class ContainerConfigError extends Error {
  constructor(message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = 'ContainerConfigError';
  }
}
