// Reads what the choice of the node's address depends on, and writes the result.
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { unlessCode } from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import { type InterfaceAddress, interfaceAddresses } from '../../specs/host-info.ts';
import { configuredNodeIp, withAdvertiseAddress, withDevice, withNodeIp } from './address-settings.ts';
import type { HostNetwork } from './node-address.ts';
import { KUBEADM_CONFIG } from './paths.ts';

const KUBELET_SETTINGS = '/etc/default/kubelet';
const POD_NETWORK_SETTINGS = '/etc/default/wherry-pod-network';

export function readHostNetwork(): HostNetwork {
  return {
    addresses: interfaceAddresses(),
    routes: readOrEmpty('/proc/net/route'),
    configured: configuredNodeIp(readOrEmpty(KUBELET_SETTINGS)),
    isInCluster: existsSync('/etc/kubernetes/kubelet.conf'),
  };
}

/** Gives the address to kubeadm, the kubelet and the pod network. Only the first can fail, and then none has it. */
export async function writeNodeAddress({ address, device }: InterfaceAddress): Promise<void> {
  await edit(KUBEADM_CONFIG, (text) => withAdvertiseAddress(text, address));
  await edit(KUBELET_SETTINGS, (text) => withNodeIp(text, address));
  await edit(POD_NETWORK_SETTINGS, (text) => withDevice(text, device));
}

/** Keeps a link and the file's mode, since the user may have put a token there. */
async function edit(path: string, change: (text: string) => string): Promise<void> {
  const text = change(readOrEmpty(path));
  if (existsSync(path)) {
    await writeAtomically(realpathSync(path), text, statSync(path).mode & 0o777);
  } else {
    await writeAtomically(path, text, 0o644);
  }
}

const readOrEmpty = (path: string): string => unlessCode(['ENOENT'], () => readFileSync(path, 'utf8')) ?? '';
