#!/bin/sh
# The installer's first step needs Debian's mirror, so it runs inside the tree, on the host's network (enter.sh).
# Standard input has the host's resolv.conf.
set -eu
mkdir -p /run/systemd/resolve /var/cache/apt/archives/partial
cat >/etc/resolv.conf
sh /usr/local/lib/node_modules/wherry/deploy/kubeadm/packages.sh vm
apt-get clean
