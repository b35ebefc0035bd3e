#!/bin/sh
# The first process of a machine in a container: separates it from its host, and becomes systemd.
# WHERRY_ENDPOINT (address:port of the API) and WHERRY_CNI (ptp or none) are read at the first boot.
set -eu
own=/run/wherry
mkdir -p $own

# Puts an ordinary file over one of the kernel, with the contents of standard input.
cover() {
  cat >"$own/${1##*/}"
  mount --bind "$own/${1##*/}" "$1"
}

protect_kernel_settings() {
  mount -o remount,bind,ro /sys
  # Settings of the network belong to the machine's namespace. All others are the host's.
  mount --bind /proc/sys /proc/sys
  mount --bind /proc/sys/net /proc/sys/net
  mount -o remount,bind,ro /proc/sys
  # The official kubelet does not start unless it can set these.
  for name in vm/overcommit_memory vm/panic_on_oom kernel/panic kernel/panic_on_oops kernel/keys/root_maxkeys kernel/keys/root_maxbytes; do
    if [ -e /proc/sys/$name ]; then cover /proc/sys/$name </proc/sys/$name; fi
  done
  # Their values in /etc/sysctl.d hold after a boot, as protectKernelDefaults needs. The unit for that is masked.
  /usr/lib/systemd/systemd-sysctl --prefix=vm/overcommit_memory --prefix=vm/panic_on_oom --prefix=kernel/panic \
    --prefix=kernel/panic_on_oops --prefix=kernel/keys || echo 'boot.sh: cannot apply /etc/sysctl.d' >&2
  if [ -e /proc/sysrq-trigger ]; then cover /proc/sysrq-trigger </dev/null; fi
  # The host's swap is not the machine's to turn off, and a kubelet with upstream's defaults does not start beside it.
  if [ -e /proc/swaps ]; then head -n 1 /proc/swaps | cover /proc/swaps; fi
  # The journal and the kubelet tell one boot from the next by this.
  cover /proc/sys/kernel/random/boot_id </proc/sys/kernel/random/uuid
  echo 1 >/proc/sys/net/ipv4/ip_forward
}

# A privileged container gets every device of its host, the disks among them.
remove_devices() {
  find /dev -xdev \( -type b -o -type c \) -regextype posix-extended \
    ! -regex '/dev/(console|full|fuse|kmsg|net/tun|null|ptmx|random|tty|urandom|zero)' -delete
}

prepare_cgroups() {
  if [ ! -e /sys/fs/cgroup/cgroup.controllers ]; then
    # systemd would mount the controllers that the host has not, which makes new hierarchies for the whole host.
    awk '$2 != 0' /proc/cgroups | cover /proc/cgroups
    return
  fi
  # Only a cgroup without processes can pass controllers on. Until it does, "docker exec" puts new processes into it.
  mkdir -p /sys/fs/cgroup/init.scope
  controllers=$(sed 's/[^ ][^ ]*/+&/g' /sys/fs/cgroup/cgroup.controllers)
  for attempt in $(seq 100); do
    for pid in $(cat /sys/fs/cgroup/cgroup.procs); do
      echo "$pid" 2>/dev/null >/sys/fs/cgroup/init.scope/cgroup.procs || [ "$pid" != 1 ]
    done
    if echo "$controllers" >/sys/fs/cgroup/cgroup.subtree_control; then return; fi
  done
  exit 1
}

# Docker's resolver listens on 127.0.0.11, which a pod cannot reach. Queries to the gateway are sent there instead.
redirect_resolver() {
  udp=$(ss -Hlun src 127.0.0.11 | awk '{ print $4 }')
  tcp=$(ss -Hltn src 127.0.0.11 | awk '{ print $4 }')
  [ -n "$udp" ] || return 0
  echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet
  for hook in prerouting output; do
    nft "table ip wherry-resolver { chain $hook { type nat hook $hook priority -110
      ip daddr $gateway udp dport 53 dnat to $udp
      ip daddr $gateway tcp dport 53 dnat to $tcp; }; }"
  done
}

# The engine mounts these files, so "sed -i" and "mv" would fail, and it writes them anew at each start.
own_files() {
  for name in hostname hosts resolv.conf; do
    cp /etc/$name $own/$name
    umount /etc/$name
  done
}

first_boot() {
  cp $own/hostname $own/hosts /etc/
  sed -e "s/^nameserver 127.0.0.11/nameserver $gateway/" -e '/^options ndots:0$/d' $own/resolv.conf >/etc/resolv.conf
  sed -i "s/\"type\": \"ptp\",\$/& \"mtu\": $(cat /sys/class/net/eth0/mtu),/" /etc/cni/pod-network.template
  if [ -n "${WHERRY_ENDPOINT:-}" ]; then
    sed -i "s/^controlPlaneEndpoint:.*/controlPlaneEndpoint: $WHERRY_ENDPOINT/" /etc/kubernetes/kubeadm.yaml
  fi
  if [ "${WHERRY_CNI:-}" = none ]; then
    sed -i /^conf_template/d /etc/containerd/config.toml
    systemctl disable wherry-pod-network.service
  fi
  if ! setpriv --dump | grep -q '^Capability bounding set:.*sys_resource'; then
    sed -i -e 's|^restrict_oom_score_adj = .*|restrict_oom_score_adj = true|' \
      -e 's|^BinaryName = .*|BinaryName = "/usr/local/lib/wherry-programs/restricted-runc"|' /etc/containerd/config.toml
  fi
  tr -d - </proc/sys/kernel/random/uuid >/etc/machine-id
}

# Otherwise all nodes would report the host's as their systemUUID.
own_product_uuid() {
  file=/sys/class/dmi/id/product_uuid
  if [ -e $file ]; then sed -E 's/(.{8})(.{4})(.{4})(.{4})/\1-\2-\3-\4-/' /etc/machine-id | cover $file; fi
}

# containerd pulls images through the proxies that the container was given.
pass_proxies() {
  mkdir -p /run/systemd/system/containerd.service.d
  (umask 077 && env | sed -En '/^(https?|no)_proxy=/Ip' >$own/proxies)
  printf '[Service]\nEnvironmentFile=%s\n' $own/proxies >/run/systemd/system/containerd.service.d/proxies.conf
}

gateway=$(ip -4 route show default | awk '{ print $3; exit }')
prepare_cgroups
protect_kernel_settings
remove_devices
redirect_resolver
own_files
[ -s /etc/machine-id ] || first_boot
own_product_uuid
pass_proxies
mount --make-rshared /
# Without the argument, systemd 256 and 257 delay their start under cgroup v1.
exec /usr/lib/systemd/systemd SYSTEMD_CGROUP_ENABLE_LEGACY_FORCE=1
