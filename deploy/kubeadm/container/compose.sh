#!/bin/sh
# Runs kubeadm once on a machine of compose.yaml. The first machine leaves the commands for the others in /srv/join.
set -eu
done=/etc/kubernetes/installed-by-compose
[ ! -e $done ] || exit 0
if [ "$WHERRY_BARE" = true ]; then WHERRY_KUBEADM=none; fi

case $WHERRY_KUBEADM in
  none) ;;
  init)
    kubeadm init --config /etc/kubernetes/kubeadm.yaml --skip-token-print
    chmod 700 /srv/join
    uploaded=$(kubeadm init phase upload-certs --upload-certs --config /etc/kubernetes/kubeadm.yaml)
    join="$(kubeadm token create --print-join-command) --ignore-preflight-errors=SystemVerification,NumCPU,Mem"
    echo "$join" >/srv/join/worker
    echo "$join --control-plane --certificate-key $(echo "$uploaded" | tail -n 1)" >/srv/join/control-plane
    ;;
  *) sh "/srv/join/$WHERRY_KUBEADM" ;;
esac
touch $done
