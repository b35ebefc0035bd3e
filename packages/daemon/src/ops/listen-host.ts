/**
 * The `host` for Node's `listen()`. In Go, and so in Kubernetes' flags, 0.0.0.0 and :: both mean all addresses of both
 * families. Node needs undefined for that.
 */
export function listenHost(address: string): string | undefined {
  return address === '0.0.0.0' || address === '::' ? undefined : address;
}
