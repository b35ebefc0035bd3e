// The manifests of the add-ons on a machine. deploy/addons has their roles and classes, as for any cluster of Wherry,
// and deploy/kubeadm/addons has their pods.
import { readFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { type ApiObject, objectKey } from '@wherry/api';
import { toYaml } from '@wherry/client';
import { readAddon } from '../../addons/manifests.ts';
import { type Say, writeGenerated } from '../../host/generated-file.ts';

/** The folder of the manifests that `up --addons` applies. */
export const ADDONS_FOLDER = '/etc/kubernetes/addons';
/** deploy/kubeadm/network-policy.sh applies it after `kubeadm init`. */
export const POLICY_MANIFEST = '/etc/kubernetes/network-policy.yaml';

/** Each name is also that of a file in both folders, of a ServiceAccount, and of a Deployment or DaemonSet. */
export const optionalAddons = ['ingress', 'local-path', 'metrics-server'] as const;

type Addon = (typeof optionalAddons)[number] | 'network-policy';

/** The arguments in deploy/kubeadm/addons/local-path.yaml have the same name. */
const PROVISIONER = 'rancher.io/local-path';

/** Objects of deploy/addons that only a daemon outside a pod needs. */
const forHostsOnly: readonly string[] = [
  'Service kube-system/metrics-server',
  'Role kube-system/metrics-server',
  'RoleBinding kube-system/metrics-server',
  'ClusterRole wherry:pod-network',
  'ClusterRoleBinding wherry:pod-network',
];

export async function writeAddonManifests(root: string, say: Say): Promise<void> {
  await mkdir(ADDONS_FOLDER, { recursive: true });
  for (const addon of optionalAddons) {
    await writeGenerated(join(ADDONS_FOLDER, `${addon}.yaml`), addonManifest(root, addon), 0o644, say);
  }
  await writeGenerated(POLICY_MANIFEST, addonManifest(root, 'network-policy'), 0o644, say);
}

/** The add-on's own file with its comments, and then the shared objects, whose roles are bound to its ServiceAccount. */
export function addonManifest(root: string, addon: Addon): string {
  const subjects = [{ kind: 'ServiceAccount', name: addon, namespace: 'kube-system' }];
  const shared = readAddon(root, addon === 'network-policy' ? 'network' : addon)
    .filter((object) => !forHostsOnly.includes(`${object.kind} ${objectKey(object)}`))
    .map((object): ApiObject => ({ ...object, ...('subjects' in object && { subjects }) }))
    .map((object): ApiObject => ({ ...object, ...('provisioner' in object && { provisioner: PROVISIONER }) }));
  const own = readFileSync(join(root, 'deploy/kubeadm/addons', `${addon}.yaml`), 'utf8');
  return [own, ...shared.map((object) => toYaml(object))].join('---\n');
}
