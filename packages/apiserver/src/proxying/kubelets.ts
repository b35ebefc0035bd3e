import { type KubeletAddress, kubeletAddressOf, type Node } from '@wherry/api';
import type { ClientCredentials } from '@wherry/client';
import type { TlsSettings } from '@wherry/daemon';
import { genericError } from '../request/generic-error.ts';

/** How this server connects to kubelets. */
export interface KubeletOptions {
  readonly credentials: ClientCredentials;
  /** Undefined skips verification, upstream's default, since kubelet certificates may be self-signed. */
  readonly authority: string | undefined;
  /** The types of node address, in order of preference. */
  readonly addressTypes: readonly string[];
  /** The ports of kubelets on 127.0.0.1 that nodes/proxy may reach. */
  readonly loopbackPorts?: readonly string[];
}

export function kubeletTls({ credentials, authority: ca }: KubeletOptions): TlsSettings {
  return { ...credentials, ca, insecureSkipTlsVerify: ca === undefined };
}

/** @throws StatusError 500 when the node has no address of the preferred types */
export function kubeletAddress(node: Node, { addressTypes }: KubeletOptions): KubeletAddress {
  const address = kubeletAddressOf(node, addressTypes);
  if (address !== undefined) {
    return address;
  }
  const known = (node.status?.addresses ?? []).map((each) => `{${each.type} ${each.address}}`);
  throw genericError(`no preferred addresses found; known addresses: [${known.join(' ')}]`);
}
