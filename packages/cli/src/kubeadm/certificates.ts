// The certificates of the control planes. kubeadm renews them, and they are read as files, so neither needs the API.
// Upstream: cmd/kubeadm/app/cmd/certs.go.
import { X509Certificate } from 'node:crypto';
import type { CertificateInfo } from '@wherry/pki';
import type { Host } from './installation.ts';

const READ = `
cd /etc/kubernetes/pki
for file in *.crt etcd/*.crt; do echo "file $file"; cat "$file"; done`;

/** With a file of its own and a version in it, kubeadm asks neither the cluster nor the internet. */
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

const authorities = ['ca', 'front-proxy-ca', 'etcd/ca'] as const;

export async function certificatesOf({ shells }: Host): Promise<readonly CertificateInfo[]> {
  const files = [...(await shells.text(READ)).matchAll(/^file (\S+)\.crt\n(-----BEGIN[^]+?END CERTIFICATE-----)/gm)];
  const byName = new Map(files.map(([, name = '', pem = '']) => [name, new X509Certificate(pem)]));
  return [...byName].map(([name, certificate]) => {
    const isSigner = (authority: string): boolean => {
      const key = byName.get(authority)?.publicKey;
      return authority !== name && key !== undefined && certificate.verify(key);
    };
    return { name, endsAtMs: certificate.validToDate.getTime(), signedBy: authorities.find(isSigner) };
  });
}

/** @param names as `certificatesOf` has them; if empty, all */
export async function renewOn({ shells }: Host, names: readonly string[], validityMs: number): Promise<void> {
  const ofKubeadm = names.length === 0 ? ['all'] : names.map((name) => name.replace('/', '-'));
  await shells.run(RENEW, [`${Math.round(validityMs / 1000)}s`, ...ofKubeadm]);
}
