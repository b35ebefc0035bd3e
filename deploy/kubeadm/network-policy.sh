#!/bin/sh
# Waits for the end of "kubeadm init", and applies the DaemonSet that enforces NetworkPolicies. "kubeadm certs renew" and
# "kubeadm upgrade" start this too, so an annotation records that it has been done, and what was deleted stays deleted.
set -eu
mark=wherry.io/network-policy-applied

apply_once() {
  # kubeadm creates this last.
  kubectl --namespace kube-system wait --for create configmap/kube-proxy --timeout 1m || return
  annotations=$(kubectl get namespace kube-system --output 'jsonpath={.metadata.annotations}') || return
  case $annotations in *$mark*) return ;; esac
  kubectl apply --validate=false --filename /etc/kubernetes/network-policy.yaml || return
  kubectl annotate namespace kube-system $mark=true
}

# "kubeadm reset" removes the file.
while [ -e "$KUBECONFIG" ]; do
  # Each start of kubectl would take processor time from the control plane, which is still starting.
  server=$(sed -n 's/^ *server: //p' "$KUBECONFIG")
  if curl --silent --insecure --max-time 10 --output /dev/null "$server/livez" && apply_once; then exit 0; fi
  sleep 1
done
