const ETCDCTL =
  'etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key';

const etcdctl = (words: string): string => `run "${ETCDCTL} ${words}"`;

/** By command, or by the group that it is in. */
const adviceByCommand: Readonly<Record<string, string>> = {
  'daemon logs': 'read "journalctl -u kubelet", "kubectl logs -n kube-system POD" or the files in /var/log/pods',
  'daemon kill': 'run "systemctl stop kubelet", or move a manifest out of /etc/kubernetes/manifests',
  'daemon start': 'run "systemctl start kubelet", or put the manifest back into /etc/kubernetes/manifests',
  'daemon pause': 'run "pkill -STOP" with the name of the program, such as kube-scheduler',
  'daemon resume': 'run "pkill -CONT" with the name of the program, such as kube-scheduler',
  'daemon list': 'run "ps ax" or "kubectl get pods -n kube-system"',
  'pki expiration': 'run "kubeadm certs check-expiration"',
  'pki renew': 'run "kubeadm certs renew all"',
  'pki kubeconfig': 'run "kubeadm kubeconfig user --client-name NAME"',
  pki: 'use "kubeadm init phase certs" and the files in /etc/kubernetes/pki',
  'secrets-encrypt': 'give --encryption-provider-config to /etc/kubernetes/manifests/kube-apiserver.yaml',
  'store env': etcdctl('COMMAND'),
  'store status': etcdctl('endpoint status --cluster -w table'),
  'store hashkv': etcdctl('endpoint hashkv --cluster'),
  'store compact': etcdctl('compaction REVISION'),
  'store snapshot restore':
    'run "etcdutl snapshot restore FILE --data-dir FOLDER", and name that folder in /etc/kubernetes/manifests/etcd.yaml',
  'store recover': 'start the remaining member once with --force-new-cluster in /etc/kubernetes/manifests/etcd.yaml',
  'lab watch': 'run "kubectl get events -A --watch" or "journalctl -f"',
  'lab run': 'break it by hand, or use "wherry fault add" from outside',
  'addons apply': 'run "kubeadm init phase addon all --config /etc/kubernetes/kubeadm.yaml"',
  reset: 'run "kubeadm reset"',
  join: 'run "kubeadm token create --print-join-command"',
};

/**
 * What one does on a machine instead of a command of `wherry`.
 * @param path such as `store member list`
 */
export function adviceFor(path: string): string {
  const [group = '', ...rest] = path.split(' ');
  const fallback = group === 'store' ? etcdctl(rest.join(' ')) : 'use kubectl, kubeadm and systemctl';
  return adviceByCommand[path] ?? adviceByCommand[group] ?? fallback;
}
