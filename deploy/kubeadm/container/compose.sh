#!/bin/sh
# Runs kubeadm once on a machine of compose.yaml. The first machine leaves the others' configurations in /srv/join,
# so that no token stands in a process's arguments, and the cluster's key for ssh.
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
    # kubeadm join ENDPOINT --token TOKEN --discovery-token-ca-cert-hash HASH
    join=$(kubeadm token create --print-join-command)
    set -- $join
    cat >/srv/join/worker.yaml <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery:
  bootstrapToken: { apiServerEndpoint: "$3", token: "$5", caCertHashes: ["$7"] }
nodeRegistration: { ignorePreflightErrors: [SystemVerification, NumCPU, Mem] }
END
    cp /srv/join/worker.yaml /srv/join/control-plane.yaml
    echo "controlPlane: { certificateKey: '$(echo "$uploaded" | tail -n 1)' }" >>/srv/join/control-plane.yaml
    ;;
  *) kubeadm join --config "/srv/join/$WHERRY_KUBEADM.yaml" ;;
esac
touch $done
