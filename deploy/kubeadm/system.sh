#!/bin/sh
# The last step of "wherry node install": units and the settings of containerd and the kernel. It can be repeated.
#   system.sh vm|container SANDBOX_IMAGE ptp|none
set -eu
umask 022
place=$1
sandbox_image=$2
cni=$3
here=$(dirname "$0")
config=/etc/containerd/config.toml

# Writes standard input to a file, unless that exists. It appears whole, since the next run would keep a part of it.
#   create FILE MODE
create() {
  [ ! -e "$1" ] || return 0
  cat >"$1.new"
  chmod "$2" "$1.new"
  mv "$1.new" "$1"
}

mkdir -p /etc/containerd /etc/cni/net.d /etc/kubernetes/manifests /opt/cni/bin
for plugin in /usr/lib/cni/*; do
  create "/opt/cni/bin/${plugin##*/}" 755 <"$plugin"
done
echo 'runtime-endpoint: unix:///run/containerd/containerd.sock' | create /etc/crictl.yaml 644
echo 'KUBELET_EXTRA_ARGS=' | create /etc/default/kubelet 644
create /etc/cni/pod-network.template 644 <"$here/pod-network.template"

{
  # Docker may have its containers and images in the folders that the former file names.
  if [ -e $config ]; then sed -En '/^\s*\[/q; /^\s*(root|state)\s*=/p' $config; fi
  sed "s|@SANDBOX_IMAGE@|$sandbox_image|" "$here/containerd.toml"
} >$config.new
if [ "$cni" = none ]; then
  sed -i /^conf_template/d $config.new
  # containerd has made this from the template, and would prefer it to an add-on's file.
  if grep -qs pod-network.template $config; then rm -f /etc/cni/net.d/10-containerd-net.conflist; fi
fi
if cmp -s $config.new $config; then rm $config.new; else mv --backup=numbered $config.new $config; fi

cp -R "$here"/units/* /usr/lib/systemd/system/
wanted='containerd.service wherry-images.service kubelet.service'
if [ "$cni" != none ]; then wanted="$wanted wherry-pod-network.service"; fi
systemctl enable $wanted

if [ "$place" = container ]; then exec "$here/container/prepare.sh"; fi

printf 'overlay\nbr_netfilter\n' >/etc/modules-load.d/wherry.conf
modprobe --all overlay br_netfilter
echo 'net.ipv4.ip_forward = 1' >/etc/sysctl.d/90-wherry-kubeadm.conf
sysctl --load /etc/sysctl.d/90-wherry-kubeadm.conf
systemctl daemon-reload
if [ "$cni" = none ]; then systemctl disable --now wherry-pod-network.service; fi
systemctl restart $wanted
