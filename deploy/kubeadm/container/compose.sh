#!/bin/sh
# Runs kubeadm once on a machine of compose.yaml. The first machine leaves the commands for the others in /srv/join,
# and the cluster's key for ssh.
set -eu
done=/etc/kubernetes/installed-by-compose
[ ! -e $done ] || exit 0

ssh_keys=$(dirname "$0")/ssh-keys.sh
if [ "$WHERRY_KUBEADM" = init ]; then
  chmod 700 /srv/join
  [ -s /srv/join/ssh-key ] || "$ssh_keys" new >/srv/join/ssh-key
fi
"$ssh_keys" install </srv/join/ssh-key

if [ "$WHERRY_BARE" = true ]; then WHERRY_KUBEADM=none; fi

case $WHERRY_KUBEADM in
  none) ;;
  init)
    kubeadm init --config /etc/kubernetes/kubeadm.yaml --skip-token-print
    uploaded=$(kubeadm init phase upload-certs --upload-certs --config /etc/kubernetes/kubeadm.yaml)
    join="$(kubeadm token create --print-join-command) --ignore-preflight-errors=SystemVerification,NumCPU,Mem"
    echo "$join" >/srv/join/worker
    echo "$join --control-plane --certificate-key $(echo "$uploaded" | tail -n 1)" >/srv/join/control-plane
    ;;
  *) sh "/srv/join/$WHERRY_KUBEADM" ;;
esac
touch $done
