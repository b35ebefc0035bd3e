# Sourced by entrypoint.sh: a node. A Docker engine, a kubelet, a proxy and a volume provisioner share this container's
# network namespace. Each runs below `keep` in a shell of its own, and `wait` reaps orphans.

# Stops the kubelet and the proxy first, so that neither uses the engine while it shuts down.
stop() {
  trap '' TERM INT
  for process in $kubelet $proxy $volumes $engine; do
    kill "$process" 2>/dev/null || :
    wait "$process" || :
  done
  exit 0
}

node=$(busybox hostname)
engine= kubelet= proxy= volumes=
trap stop TERM INT
prepare_to_keep
prepare_for_engine

# The kubelet wires pods, so the engine makes no network and no rule. Its data are on a volume: overlays cannot be stacked.
keep docker docker dockerd \
  --host=unix:///var/run/docker.sock \
  --data-root="$data/docker" \
  --bridge=none --iptables=false --ip6tables=false --ip-masq=false \
  --live-restore --log-level=warn \
  $(wherry engine runtime) &
engine=$!
until docker version >/dev/null 2>&1; do sleep 0.3; done
# Before the node becomes Ready, or a pod of the tour would try to pull its image from a registry.
wherry image samples || echo 'worker: no sample images' >&2

keep "kubelet-$node" kubelet program \
  --kubeconfig="$credentials/kubelet.conf" \
  --hostname-override="$node" \
  --node-ip="$(address)" \
  --root-dir="$data/kubelet" \
  --image-gc-high-threshold=85 \
  --cluster-name=compose \
  --cluster-cidr="$cluster_cidr" \
  --network-policy-wait=30s \
  --cluster-dns="$dns_address" \
  --cluster-domain=cluster.local \
  --client-ca-file="$credentials/ca.crt" \
  --tls-cert-file="$credentials/kubelet.crt" \
  --tls-private-key-file="$credentials/kubelet.key" \
  --capacity-divisor="$(echo "$workers" | wc -w)" \
  "$@" &
kubelet=$!
keep "proxy-$node" proxy program \
  --kubeconfig="$credentials/proxy.conf" \
  --hostname-override="$node" \
  --cluster-cidr="$cluster_cidr" &
proxy=$!
keep "local-path-$node" local-path program \
  --kubeconfig="$credentials/local-path.conf" \
  --path="$data/local-path" \
  --nodes="$node" &
volumes=$!
wait
echo 'worker: nothing is left to run' >&2
exit 1
