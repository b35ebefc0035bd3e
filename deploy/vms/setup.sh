#!/bin/sh
# Makes a new Debian or Ubuntu a node. Run it as root, from the unpacked tarball. It can be repeated.
#   TOKEN=… ENDPOINT=… sh setup.sh [flags of "wherry node install"]
# cloud-init.yaml explains the variables.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
config=/etc/kubernetes/kubeadm.yaml
# It exists from the start of kubeadm until its success. kubelet.conf does not tell, since kubeadm writes that early.
unfinished=/etc/kubernetes/kubeadm-unfinished
export HOME=/root KUBECONFIG=/etc/kubernetes/admin.conf

fail() {
  echo "setup.sh: $1" >&2
  exit 1
}

case $(uname -n | cut -d. -f1) in
  *control-plane-1) : "${ROLE:=init}" ;;
  *control-plane-*) : "${ROLE:=control-plane}" ;;
  *) : "${ROLE:=worker}" ;;
esac
: "${TOKEN:=}" "${ENDPOINT:=}" "${CERTIFICATE_KEY:=}" "${VIRTUAL_ENDPOINT:=}" "${ALLOW_PODS:=}" "${KUBEADM_FLAGS:=}"

# require VALUE PATTERN MESSAGE
require() { printf %s\\0 "$1" | grep -Eqxz "$2" || fail "$3"; }
require "$ROLE" 'init|control-plane|worker|bare' 'ROLE must be init, control-plane, worker or bare'
[ "$ROLE" = bare ] || require "$TOKEN" '[a-z0-9]{6}\.[a-z0-9]{16}' 'TOKEN must have the form abcdef.0123456789abcdef'
if [ "$ROLE" = control-plane ] || [ -n "$CERTIFICATE_KEY" ]; then
  require "$CERTIFICATE_KEY" '[0-9a-f]{64}' 'CERTIFICATE_KEY must be 64 hexadecimal digits'
fi
if [ "$ROLE" = worker ] || [ -n "$ENDPOINT$CERTIFICATE_KEY" ] || [ "$VIRTUAL_ENDPOINT" = true ]; then
  require "$ENDPOINT" '[a-z0-9.-]+' 'ENDPOINT must be the address or name of the API, without a port'
fi
[ "$(id -u)" = 0 ] || fail 'this needs root'

# 1. Prepare the host, unless it is a node already.
if [ ! -e /etc/kubernetes/kubelet.conf ]; then
  # The kubelet does not start beside swap.
  systemctl mask swap.target
  swapoff --all
  sh "$here/get-wherry.sh"
  wherry node install --yes "$@"
  if [ -n "$ENDPOINT" ]; then sed -i "s/^controlPlaneEndpoint:.*/controlPlaneEndpoint: $ENDPOINT:6443/" $config; fi
  if [ "$VIRTUAL_ENDPOINT" = true ] && [ "$ROLE" != worker ]; then sh "$here/keepalived.sh" "$ENDPOINT"; fi
fi
[ "$ROLE" != bare ] || exit 0

# 2. Run kubeadm, unless it has run.
run_kubeadm() {
  touch $unfinished
  kubeadm "$@" $KUBEADM_FLAGS || fail "kubeadm $1 has failed. Remove the cause, run \"kubeadm reset\", and run this again"
  rm $unfinished
}
advertised() { sed -n 's/^ *advertiseAddress: \([0-9.]*\).*/\1/p' $config; }
# join [LINE OF THE CONFIGURATION]
join() {
  echo "Waiting for $ENDPOINT to accept the token, for at most an hour"
  deadline=$(($(date +%s) + 3600))
  info=https://$ENDPOINT:6443/api/v1/namespaces/kube-public/configmaps/cluster-info
  until curl --silent --insecure --max-time 10 "$info" | grep -q "jws-kubeconfig-${TOKEN%.*}"; do
    [ "$(date +%s)" -lt $deadline ] || fail "$ENDPOINT is down or lacks the token: run this on the first VM again"
    sleep 5
  done
  # The CA did not exist when these variables were set. So the token's signature on cluster-info identifies the cluster.
  # Every user can read a process's arguments, so kubeadm gets the secrets in a private file.
  join_config=$(mktemp)
  trap 'rm -f "$join_config"' EXIT
  cat >"$join_config" <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery:
  bootstrapToken: { apiServerEndpoint: "$ENDPOINT:6443", token: "$TOKEN", unsafeSkipCAVerification: true }
${1:-}
END
  run_kubeadm join --config "$join_config"
}
if [ ! -e /etc/kubernetes/kubelet.conf ]; then
  address=$(advertised)
  case $ROLE in
    init) run_kubeadm init --config $config --skip-token-print ;;
    control-plane) join "controlPlane: { certificateKey: '$CERTIFICATE_KEY', localAPIEndpoint: { advertiseAddress: '$address' } }" ;;
    worker) join ;;
  esac
elif [ -e $unfinished ]; then
  fail "kubeadm has not finished here. Run \"kubeadm reset\", and run this again. If you have finished by hand, remove $unfinished"
fi
[ "$ROLE" != worker ] || exit 0

# 3. On each control plane, let "sudo kubectl" work.
cmp -s $KUBECONFIG /root/.kube/config || install --verbose --backup=numbered -D -m 600 $KUBECONFIG /root/.kube/config
taint='node-role.kubernetes.io/control-plane'
if [ "$ALLOW_PODS" = true ]; then
  node=$(uname -n | tr A-Z a-z)
  taints=$(kubectl get node "$node" --output 'jsonpath={.spec.taints}')
  case $taints in *$taint*) kubectl taint node "$node" $taint- ;; esac
fi
[ "$ROLE" = init ] || exit 0

# 4. On the first, apply the add-ons. Then let workers join for a day, and control planes for two hours.
kubectl apply --filename /etc/kubernetes/addons
if [ -n "$CERTIFICATE_KEY" ]; then
  KEY="certificateKey: '$CERTIFICATE_KEY'" awk '{ print } /^kind: InitConfiguration/ { print ENVIRON["KEY"] }' $config |
    kubeadm init phase upload-certs --upload-certs --skip-certificate-key-print --config /dev/stdin
fi
kubectl --namespace kube-system delete secret "bootstrap-token-${TOKEN%.*}" --ignore-not-found
kubeadm token create --config /dev/stdin >/dev/null <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
bootstrapTokens: [{ token: "$TOKEN" }]
localAPIEndpoint: { advertiseAddress: "$(advertised)" }
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
$(grep '^kubernetesVersion:' $config)
END
