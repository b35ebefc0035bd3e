import { debianMirror } from '../../harness/debian.ts';

/** With these, `wherry up --kubeadm` asks no registry, no maker's site and no outside resolver. */
export function machineEnvironment(): Readonly<Record<string, string>> {
  return {
    WHERRY_DEBIAN_MIRROR: debianMirror(),
    // Nothing listens at either, so the machines may have no crictl, and resolve only each other's names.
    WHERRY_RELEASE_MIRROR: 'http://127.0.0.1:1',
    WHERRY_MACHINE_DNS: '127.0.0.1',
  };
}
