/**
 * The spec cannot be resolved, for example a Secret is missing. The container waits with `CreateContainerConfigError`.
 */
export class ContainerConfigError extends Error {
  override readonly name = 'ContainerConfigError';
  /** The object in the pod's namespace that is missing. */
  readonly lacks: { readonly resource: string; readonly name: string } | undefined;

  constructor(message: string, options?: ErrorOptions & Partial<Pick<ContainerConfigError, 'lacks'>>) {
    super(message, options);
    this.lacks = options?.lacks;
  }
}
