#!/bin/sh
# Runs the process that a service's command names. Further arguments are its flags, and override the defaults here.
set -eu

# The services of docker-compose.yml. Certificates and flags use names: addresses change with every `up`.
stores='store-1 store-2 store-3'
apiservers='apiserver-1 apiserver-2'
workers='worker-1 worker-2 worker-3'

home=/opt/wherry
credentials=/credentials
data=/var/lib/wherry
server=https://balancer:6443
service_cidr=10.96.0.0/12
cluster_cidr=10.244.0.0/16
dns_address=10.96.0.10
unprivileged=65532:65532

# program FLAG…: becomes the daemon that `keep` runs. The lines of its two files replace the flags of the same names.
program() {
  if [ "${WHERRY_FAULT_INJECTION:-}" = true ]; then
    set -- "$@" --enable-fault-injection="$state/$member.sock" --fault-records="$state/faults"
  fi
  for file in "/settings/$member.flags" "$state/$member.flags"; do
    [ -e "$file" ] || continue
    for flag; do
      shift
      grep -q -e "^${flag%%=*}=" "$file" || set -- "$@" "$flag"
    done
    while IFS= read -r flag; do set -- "$@" "$flag"; done <"$file"
  done
  exec node "$home/lib/programs/$kind/main.mjs" "$@"
}

prepare_to_keep() {
  . "$home/keep.sh"
  mkdir -p -m 700 "$state"
  mkdir -p "$state/faults/hits"
}

# This container's address in the compose network. In a privileged container, the AppArmor profile that Ubuntu 25.10
# has for /usr/bin/hostname keeps that program from starting.
address() {
  busybox hostname -i | cut -d' ' -f1
}

# joined PREFIX SUFFIX NAME…: "PREFIXaSUFFIX,PREFIXbSUFFIX"
joined() {
  prefix=$1 suffix=$2 list=
  shift 2
  for name; do list=$list${list:+,}$prefix$name$suffix; done
  echo "$list"
}

store() {
  name=$(busybox hostname)
  cluster=
  for peer in $stores; do cluster=$cluster${cluster:+,}$peer=https://$peer:2380; done
  program \
    --name="$name" \
    --data-dir="$data/store" \
    --listen-client-urls=https://0.0.0.0:2379 \
    --advertise-client-urls="https://$name:2379" \
    --listen-peer-urls=https://0.0.0.0:2380 \
    --initial-advertise-peer-urls="https://$name:2380" \
    --initial-cluster="$cluster" \
    --listen-metrics-urls=http://127.0.0.1:2381 \
    --cert-file="$credentials/server.crt" \
    --key-file="$credentials/server.key" \
    --trusted-ca-file="$credentials/ca.crt" \
    --peer-cert-file="$credentials/peer.crt" \
    --peer-key-file="$credentials/peer.key" \
    --peer-trusted-ca-file="$credentials/ca.crt" \
    --peer-cert-allowed-cn=store \
    "$@"
}

apiserver() {
  if [ -w "$data/logs" ]; then
    set -- --audit-policy-file="$home/audit-policy.yaml" --audit-log-path="$data/logs/$member.audit.log" \
      --audit-log-maxsize=32 --audit-log-maxbackup=1 "$@"
  fi
  # Kubelets are dialled by name: their certificates name no address that the next `up` would change.
  program \
    --bind-address=0.0.0.0 \
    --secure-port=6443 \
    --advertise-address="$(address)" \
    --etcd-servers="$(joined https:// :2379 $stores)" \
    --etcd-cafile="$credentials/etcd-ca.crt" \
    --etcd-certfile="$credentials/apiserver-etcd-client.crt" \
    --etcd-keyfile="$credentials/apiserver-etcd-client.key" \
    --client-ca-file="$credentials/ca.crt" \
    --tls-cert-file="$credentials/apiserver.crt" \
    --tls-private-key-file="$credentials/apiserver.key" \
    --service-account-key-file="$credentials/sa.pub" \
    --service-account-signing-key-file="$credentials/sa.key" \
    --service-account-issuer=https://kubernetes.default.svc.cluster.local \
    --service-cluster-ip-range="$service_cidr" \
    --authorization-mode=Node,RBAC \
    --enable-bootstrap-token-auth=true \
    --kubelet-certificate-authority="$credentials/ca.crt" \
    --kubelet-client-certificate="$credentials/apiserver-kubelet-client.crt" \
    --kubelet-client-key="$credentials/apiserver-kubelet-client.key" \
    --kubelet-preferred-address-types=Hostname,InternalIP \
    --pods-by-kubelet \
    --proxy-client-cert-file="$credentials/front-proxy-client.crt" \
    --proxy-client-key-file="$credentials/front-proxy-client.key" \
    --requestheader-client-ca-file="$credentials/front-proxy-ca.crt" \
    --scheduler-healthz-url=http://scheduler-1:10259/healthz \
    --controller-manager-healthz-url=http://controller-manager-1:10257/healthz \
    "$@"
}

balancer() {
  program \
    --listen=0.0.0.0:6443 \
    --backend="$(joined '' :6443 $apiservers)" \
    --backend-ca-file="$credentials/ca.crt" \
    "$@"
}

scheduler() {
  program \
    --kubeconfig="$credentials/kubeconfig" \
    --bind-address=0.0.0.0 \
    --tls-cert-file="$credentials/scheduler.crt" \
    --tls-private-key-file="$credentials/scheduler.key" \
    --client-ca-file="$credentials/ca.crt" \
    --leader-elect=true \
    "$@"
}

controller_manager() {
  if [ -e "$credentials/controller-accounts" ]; then set -- --use-service-account-credentials=true "$@"; fi
  program \
    --kubeconfig="$credentials/kubeconfig" \
    --bind-address=0.0.0.0 \
    --leader-elect=true \
    --controllers='*,bootstrapsigner,tokencleaner' \
    --allocate-node-cidrs=true \
    --cluster-cidr="$cluster_cidr" \
    --node-cidr-mask-size=24 \
    --service-cluster-ip-range="$service_cidr" \
    --root-ca-file="$credentials/ca.crt" \
    --service-account-private-key-file="$credentials/sa.key" \
    --cluster-signing-cert-file="$credentials/ca.crt" \
    --cluster-signing-key-file="$credentials/ca.key" \
    "$@"
}

dns() {
  program \
    --kubeconfig="$credentials/kubeconfig" \
    --bind-address="$(address)" \
    --port=10053 \
    --metrics-port=9153 \
    --cluster-domain=cluster.local \
    "$@"
}

# Kubelets are dialled by name, as the API server does.
metrics_server() {
  program \
    --kubeconfig="$credentials/kubeconfig" \
    --bind-address="$(address)" \
    --secure-port=4443 \
    --tls-cert-file="$credentials/metrics-server.crt" \
    --tls-private-key-file="$credentials/metrics-server.key" \
    --kubelet-preferred-address-types=Hostname,InternalIP \
    "$@"
}

# Only the projects of "wherry lab run --compose" have it, and give it its flags.
hollow_nodes() {
  program "$@"
}

startup_check() {
  cat <<END
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: startup-check, namespace: kube-system }
spec:
  selector: { matchLabels: { app: startup-check } }
  template:
    metadata: { labels: { app: startup-check } }
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [$(joined '' '' $workers)] }]
      tolerations: [{ operator: Exists }]
      terminationGracePeriodSeconds: 0
      containers: [{ name: echo, image: wherry/echo:1 }]
END
}

# Waits until the cluster has run a pod on each worker. That shows that the API serves through the balancer, and that the
# controllers, the scheduler and the kubelets act. After a restart, the stored conditions and Leases would not show it.
try_pods() {
  nodes=$(printf 'node/%s ' $workers)
  probe='daemonset/startup-check --namespace kube-system'
  for node in $nodes; do wherry wait "$node" --for create --timeout 1m || return; done
  wherry wait $nodes --for condition=Ready --timeout 1m &&
    wherry delete $probe --ignore-not-found &&
    startup_check | wherry create --filename - &&
    wherry wait $probe --for "jsonpath={.status.numberReady}=$(echo "$workers" | wc -w)" --timeout 2m &&
    wherry delete $probe --cascade foreground --timeout 1m
}

# Creates what every cluster has beyond the API server's own objects, and tells the health check when the cluster works.
addons() {
  # Docker gives containers the proxy of ~/.docker/config.json, which cannot reach the compose network.
  export NO_PROXY='*' KUBECONFIG=$credentials/kubeconfig
  trap exit TERM INT
  {
    until wherry addons apply --metrics; do sleep 1; done
    until try_pods; do sleep 1; done
    : >/tmp/cluster-works
    exec busybox sleep 2147483647
  } &
  wait
}

# give NAME OWNER FILE…: copies one service's credentials into its own volume
give() {
  folder=$credentials/$1 owner=$2
  shift 2
  cp "$@" "$folder/"
  chown -R "$owner" "$folder"
}

kubeconfig_for() {
  wherry pki kubeconfig "$1" --name compose --out "$data" --server "$2" --file "$3"
}

# Creates missing keys and certificates, and gives each service its own.
pki() {
  umask 077
  pki=$data/pki
  names='--apiserver-address balancer'
  for name in $apiservers "${WHERRY_ADDRESS:-127.0.0.1}"; do names="$names --apiserver-address $name"; done
  # Only in a new cluster does each controller get its own ServiceAccount.
  [ -e "$pki/ca.crt" ] || : >"$data/controller-accounts"
  wherry pki init --name compose --out "$data" $names
  for name in $stores; do
    wherry pki store "$name" --out "$data" --address "$name"
    give "$name" "$unprivileged" "$pki/etcd/$name/server.crt" "$pki/etcd/$name/server.key" \
      "$pki/etcd/$name/peer.crt" "$pki/etcd/$name/peer.key" "$pki/etcd/ca.crt"
  done
  for name in $workers; do
    wherry pki node "$name" --out "$data"
    kubeconfig_for "node/$name" "$server" "$credentials/$name/kubelet.conf"
    kubeconfig_for proxy "$server" "$credentials/$name/proxy.conf"
    kubeconfig_for local-path "$server" "$credentials/$name/local-path.conf"
    give "$name" 0:0 "$pki/nodes/$name/kubelet.crt" "$pki/nodes/$name/kubelet.key" "$pki/ca.crt"
  done
  for name in scheduler controller-manager dns metrics-server admin; do
    kubeconfig_for "$name" "$server" "$credentials/$name/kubeconfig"
    give "$name" "$unprivileged" "$pki/ca.crt"
  done
  give scheduler "$unprivileged" "$pki/scheduler.crt" "$pki/scheduler.key"
  give controller-manager "$unprivileged" "$pki/ca.key" "$pki/sa.key"
  if [ -e "$data/controller-accounts" ]; then give controller-manager "$unprivileged" "$data/controller-accounts"; fi
  give metrics-server "$unprivileged" "$pki/metrics-server.crt" "$pki/metrics-server.key"
  give balancer "$unprivileged" "$pki/ca.crt"
  cp "$pki/etcd/ca.crt" "$credentials/apiserver/etcd-ca.crt"
  give apiserver "$unprivileged" "$pki/apiserver.crt" "$pki/apiserver.key" \
    "$pki/apiserver-etcd-client.crt" "$pki/apiserver-etcd-client.key" \
    "$pki/apiserver-kubelet-client.crt" "$pki/apiserver-kubelet-client.key" \
    "$pki/front-proxy-client.crt" "$pki/front-proxy-client.key" "$pki/front-proxy-ca.crt" \
    "$pki/ca.crt" "$pki/sa.key" "$pki/sa.pub"
  # The administrator's kubeconfig for the host, owned by the folder's owner.
  kubeconfig_for admin "https://${WHERRY_ADDRESS:-127.0.0.1}:${WHERRY_PORT:-6443}" /host/kubeconfig
  chown --reference=/host /host/kubeconfig
}

# On cgroup v2 only a group without processes of its own can hand controllers to groups below it.
delegate_cgroups() {
  group=/sys/fs/cgroup
  [ -f $group/cgroup.controllers ] || return 0
  mkdir -p $group/init
  controllers=$(sed 's/[^ ][^ ]*/+&/g' $group/cgroup.controllers)
  # A "docker exec" may enter the group between the two steps, and the second then fails with EBUSY.
  tries=100
  while [ $((tries -= 1)) -ge 0 ]; do
    while read -r process; do
      echo "$process" >$group/init/cgroup.procs 2>/dev/null || : # it has ended meanwhile
    done <$group/cgroup.procs
    if echo "$controllers" >$group/cgroup.subtree_control; then return 0; fi
    sleep 0.1
  done
  return 1
}

prepare_for_engine() {
  # Shared mounts, for volumes with mountPropagation.
  mount --make-rshared /
  delegate_cgroups
}

# iptables_works PROGRAM: whether this kernel takes a rule like Docker's from it. iptables-nft needs nft_compat for that.
iptables_works() {
  unshare --net "$1" -t nat -A PREROUTING -m addrtype --dst-type LOCAL -j ACCEPT 2>/dev/null
}

# Puts the other back end first on the PATH if the image's does not work, as kind and docker:dind do.
select_iptables() {
  rm -f "$home"/bin/ip*tables*
  if iptables_works iptables; then return 0; fi
  for backend in legacy nft; do
    iptables_works iptables-$backend || continue
    for name in iptables ip6tables; do
      for use in '' -save -restore; do ln -s "$(command -v $name-$backend$use)" "$home/bin/$name$use"; done
    done
    return 0
  done
}

# Before version 28, Docker lets other hosts reach a port that it publishes on loopback. Their packets keep their source
# address, whereas those of the engine's host come from the network's gateway.
keep_out_neighbours() {
  [ -n "${WHERRY_CLIENTS:-}" ] || return 0
  iptables -w -A INPUT -i eth+ -d "$WHERRY_CLIENTS" ! -s "$WHERRY_CLIENTS" -m conntrack --ctstate NEW -j DROP
}

# Hosts a whole cluster, for a user who is not root on the engine's host: `wherry up` runs in this container.
cluster() {
  prepare_for_engine
  select_iptables
  keep_out_neighbours
  # Docker switches IPv6 off in a container whose network has none; a dual-stack cluster makes its own.
  for setting in /proc/sys/net/ipv6/conf/all/disable_ipv6 /proc/sys/net/ipv6/conf/default/disable_ipv6; do
    if [ -f $setting ]; then echo 0 >$setting; fi
  done
  trap 'wherry down || :; wherry engine stop; exit' TERM INT
  serve_commands
  : >/run/ready
  # As process 1 this shell reaps the daemons that end.
  while :; do
    sleep 86400 &
    wait $! || :
  done
}

# Rootless runc leaves a "docker exec" outside the container's cgroup once that has delegated its controllers. Such a process
# cannot enter it, and an engine that it started could start no container. A child of process 1 runs its command instead.
is_outside_cgroup() {
  [ -f /sys/fs/cgroup/cgroup.controllers ] && grep -q '^0::/\.\.' /proc/self/cgroup
}

serve_commands() {
  mkfifo -m 600 /run/commands
  while read -r caller; do
    run_for "$caller" &
  done <>/run/commands &
}

# run_for PID: runs the script of a process that waits in hand_over, on that process's standard streams
run_for() {
  code=0
  sh "/run/command-$1" <"/proc/$1/fd/3" >"/proc/$1/fd/4" 2>"/proc/$1/fd/5" || code=$?
  echo "$code" >"/run/command-$1.code"
}

# hand_over PROGRAM WORD…: has serve_commands run it with this environment, and exits with its code
hand_over() {
  request=/run/command-$$
  exec 3<&0 4>&1 5>&2
  umask 077
  {
    export -p
    printf exec
    for word; do
      printf " '"
      printf %s "$word" | sed "s/'/'\\\\''/g"
      printf "'"
    done
  } >"$request"
  mkfifo "$request.code"
  echo $$ >/run/commands
  read -r code <"$request.code"
  rm "$request" "$request.code"
  exit "$code"
}

# run FOLDER WORD…: runs a wherry command in that container. EOF on stdin interrupts it: an exec gets no signals.
run() {
  until [ -e /run/ready ]; do sleep 0.05; done
  if is_outside_cgroup; then hand_over "$0" run "$@"; fi
  if mkdir -p "$1" 2>/dev/null; then cd "$1"; fi
  shift
  exec 3<&0
  # $$ becomes wherry. Once that has ended, the engine closes standard input and there is nothing left to signal.
  { read -r _ <&3 || kill -TERM $$; } >/dev/null 2>&1 &
  exec wherry "$@" </dev/null 3<&-
}

# dial PORT|SOCKET: joins standard input and output to a port of 127.0.0.1 or a Unix socket
dial() {
  exec node -e '
    const [, target] = process.argv;
    const place = target.startsWith("/") ? { path: target } : { host: "127.0.0.1", port: target };
    const socket = require("node:net").connect({ ...place, allowHalfOpen: true, noDelay: true });
    socket.on("error", (error) => { console.error(error.message); process.exit(1); });
    socket.on("end", () => process.stdout.write("", () => process.exit()));
    process.stdin.pipe(socket).pipe(process.stdout);
  ' "$1"
}

role=${1:?name a role: cluster, pki, store, apiserver, balancer, scheduler, controller-manager, dns, metrics-server, addons or worker}
shift
case $role in
  pki | addons | cluster | run | dial) "$role" "$@" ;;
  store | apiserver | balancer | scheduler | controller-manager | dns | metrics-server | hollow-nodes)
    prepare_to_keep
    keep "$(busybox hostname)" "$role" "$(echo "$role" | tr - _)" "$@"
    ;;
  worker) . "$home/worker.sh" ;;
  *) exec "$role" "$@" ;;
esac
