// Who the hosts are. It is kept in a file, so that a host that is off or out of reach still has its name.
import { join } from 'node:path';
import { readVersionedIfExists, writeVersioned } from '@wherry/clusters/home';
import type { Shape } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { ShellPool } from '../container/shell-pool.ts';

export interface HostFacts {
  readonly destination: string;
  readonly name: string;
  readonly address: string;
  readonly isControlPlane: boolean;
  readonly sshPort: number;
}

const shape: Shape = {
  hosts: [{ destination: 'string', name: 'string', address: 'string', isControlPlane: 'boolean', sshPort: 'float' }],
};

/** The address is the one that the kubelet or the API server advertises, or else the one that leads to the API. */
const FACTS = String.raw`
[ -e /etc/kubernetes/kubelet.conf ] || { echo 'kubeadm has not installed a node there' >&2; exit 1; }
for program in curl journalctl nft pgrep systemd-run; do
  command -v $program >/dev/null || { echo "it has no $program" >&2; exit 1; }
done
cd /etc/kubernetes
server=$(sed -n 's|.*server: https://\([^:]*\).*|\1|p' kubelet.conf)
address=$({
  cat /etc/default/kubelet /var/lib/kubelet/kubeadm-flags.env manifests/kube-apiserver.yaml |
    sed -En 's/^[^#]*--(node-ip|advertise-address)[= ]([0-9.]+).*/\2/p'
  ip -4 route get "$(getent ahostsv4 "$server" | awk '{ print $1; exit }')" | sed -n 's/.* src \([0-9.]*\).*/\1/p'
} | head -n 1)
[ -e pki/apiserver.crt ] && role=control-plane || role=worker
echo "facts $(uname -n | tr A-Z a-z) $address $role $SSH_CONNECTION"`;

/** @param shells by destination */
export async function readInventory(folder: string, shells: ReadonlyMap<string, ShellPool>): Promise<HostFacts[]> {
  const file = join(folder, 'hosts.json');
  const known = readVersionedIfExists<{ hosts: HostFacts[] }>(file, shape, 'Delete it')?.hosts ?? [];
  const factsOf = async ([destination, pool]: [string, ShellPool]): Promise<HostFacts> => {
    try {
      return parseFacts(destination, await pool.text(FACTS));
    } catch (error) {
      return known.find((host) => host.destination === destination) ?? Promise.reject(error);
    }
  };
  const hosts = (await Promise.all([...shells].map(factsOf))).toSorted(
    (a, b) =>
      Number(b.isControlPlane) - Number(a.isControlPlane) || a.name.localeCompare(b.name, 'en', { numeric: true }),
  );
  const twice = hosts.find((host, index) => hosts.findIndex(({ name }) => name === host.name) !== index);
  if (twice !== undefined) {
    throw new Failure(`Two of the hosts are called ${twice.name}: name each host once`);
  }
  if (!hosts.some(({ isControlPlane }) => isControlPlane)) {
    throw new Failure('None of the hosts is a control plane: name all hosts of the cluster');
  }
  await writeVersioned(file, { hosts });
  return hosts;
}

function parseFacts(destination: string, output: string): HostFacts {
  const [, name, address = '', role, port] = /^facts (\S+) ([\d.]+) (\S+) \S+ \d+ \S+ (\d+)$/m.exec(output) ?? [];
  if (name === undefined) {
    throw new Failure(`Cannot find out the IPv4 address of ${destination} and the port of its sshd`);
  }
  return { destination, name, address, isControlPlane: role === 'control-plane', sshPort: Number(port) };
}
