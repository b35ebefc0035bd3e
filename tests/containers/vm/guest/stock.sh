#!/bin/sh
# Turns a Debian tree with cloud-init into a stock image. It runs inside the tree, on the host's network (enter.sh).
# Standard input has the host's resolv.conf.
set -eu
mkdir -p /run/systemd/resolve /srv/apt/partial /var/cache/apt/archives/partial
cat >/etc/resolv.conf
sh /tmp/system.sh

# A mirror on the disk, with the packages that the installer asks for. None of them is installed here.
apt-get -q update
apt-get -q -y --no-install-recommends --download-only -o Dir::Cache::Archives=/srv/apt install \
  busybox-static conntrack containerd containernetworking-plugins iptables libatomic1 nftables
cd /srv/apt
for package in *%*; do mv "$package" "$(echo "$package" | tr -d %)"; done
apt-ftparchive packages . >Packages
echo 'deb [trusted=yes] file:/srv/apt ./' >/etc/apt/sources.list
rm -r /var/lib/apt/lists/*

cat >/etc/cloud/cloud.cfg.d/90-guest.cfg <<END
datasource_list: [NoCloud]
network: { config: disabled }
apt: { preserve_sources_list: true }
preserve_hostname: true
ssh_deletekeys: false
ssh_genkeytypes: [ed25519]
locale: false
END
# Vagrant's boxes have swap. A file of zeros would become a sparse one on the disk.
head -c 16M /dev/urandom >/swap
chmod 600 /swap
mkswap /swap
echo '/swap none swap sw 0 0' >>/etc/fstab
rm -rf /tmp/*
