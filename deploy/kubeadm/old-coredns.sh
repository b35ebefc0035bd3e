#!/bin/sh
# conda-forge's CoreDNS does not start with the two "disable" lines of kubeadm's Corefile. This waits for
# "kubeadm init" to create the Corefile, and removes them. The installer enables it only for such a CoreDNS.
set -eu
lines='^ *disable (success|denial) '

# Each start of kubectl would take processor time from the control plane, which is still starting.
until curl --silent --insecure --max-time 10 --output /dev/null "$(sed -n 's/^ *server: //p' "$KUBECONFIG")/livez"; do sleep 0.5; done
until before=$(kubectl --namespace kube-system get configmap coredns --output yaml); do sleep 1; done
after=$(printf '%s\n' "$before" | grep -Ev "$lines")
[ "$after" != "$before" ] || exit 0
printf '%s\n' "$after" | kubectl replace --filename -
# A pod that has a node may have the former file already.
kubectl --namespace kube-system delete pods --selector k8s-app=kube-dns --field-selector spec.nodeName!= --wait=false
