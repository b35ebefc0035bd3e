/** The spec refers to something that is not there; the container waits with `CreateContainerConfigError`. */
export class ContainerConfigError extends Error {
  constructor(message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = 'ContainerConfigError';
  }
}
