# Sourced by entrypoint.sh: a node. A Docker engine, a kubelet, a proxy and a volume provisioner share this container's
# network namespace. This shell supervises them: it restarts one that exits, and `wait` reaps orphans.

# keep NAME COMMAND… &: in a shell of its own, runs the command again whenever it ends, until told to stop
keep() {
  name=$1 ending= child=
  shift
  trap 'ending=yes; kill "$child" 2>/dev/null || :' TERM
  while [ -z "$ending" ]; do
    "$@" &
    child=$!
    status=0
    wait "$child" || status=$?
    [ -z "$ending" ] || break
    echo "worker: $name ended with $status, starting it again" >&2
    sleep 1 || :
  done
  # A trap ends the first wait before the program has ended.
  wait "$child" || :
}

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
prepare_for_engine

# The kubelet wires pods, so the engine makes no network and no rule. Its data are on a volume: overlays cannot be stacked.
keep engine dockerd \
  --host=unix:///var/run/docker.sock \
  --data-root="$data/docker" \
  --bridge=none --iptables=false --ip6tables=false --ip-masq=false \
  --live-restore --log-level=warn \
  $(wherry engine runtime) &
engine=$!
until docker version >/dev/null 2>&1; do sleep 0.3; done
# Before the node becomes Ready, or a pod of the tour would try to pull its image from a registry.
wherry image samples || echo 'worker: no sample images' >&2

keep kubelet program kubelet \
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
keep proxy program proxy \
  --kubeconfig="$credentials/proxy.conf" \
  --hostname-override="$node" \
  --cluster-cidr="$cluster_cidr" &
proxy=$!
keep volumes program local-path \
  --kubeconfig="$credentials/local-path.conf" \
  --path="$data/local-path" \
  --nodes="$node" &
volumes=$!
wait
echo 'worker: nothing is left to run' >&2
exit 1
