// The certificates of the control planes. kubeadm renews them, and they are read as files, so neither needs the API.
// Upstream: cmd/kubeadm/app/cmd/certs.go.
import { type CertificateInfo, describeTree } from '@wherry/pki';
import type { Host } from './installation.ts';

const PKI = '/etc/kubernetes/pki';

const READ = `
cd ${PKI}
for file in *.crt etcd/*.crt; do echo "file $file"; cat "$file"; done`;

/** Given a configuration file that names a version, kubeadm asks neither the cluster nor the internet. */
const RENEW = `
config=$(mktemp)
trap 'rm "$config"' EXIT
cat >"$config" <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version --output short)
certificateValidityPeriod: $1
END
shift
for name in "$@"; do kubeadm certs renew "$name" --config "$config"; done`;

export async function certificatesOf({ shells }: Host): Promise<readonly CertificateInfo[]> {
  const files = [...(await shells.text(READ)).matchAll(/^file (\S+)\.crt\n(-----BEGIN.+?END CERTIFICATE-----)/gms)];
  return describeTree(PKI, new Map(files.map(([, name = '', cert = '']) => [name, { cert }])));
}

/** @param names as `certificatesOf` has them; if empty, all */
export async function renewOn({ shells }: Host, names: readonly string[], validityMs: number): Promise<void> {
  const ofKubeadm = names.length === 0 ? ['all'] : names.map((name) => name.replace('/', '-'));
  await shells.run(RENEW, [`${Math.round(validityMs / 1000)}s`, ...ofKubeadm]);
}
