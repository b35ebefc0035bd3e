#!/bin/sh
# Turns a Debian tree with Docker and Wherry into the guest. It runs inside the tree, on the host (enter.sh).
set -eu
sh /tmp/system.sh
usermod --append --groups docker member
# Each scenario sets Docker up and starts it (Machine.startDocker).
systemctl disable docker.service containerd firewalld

ip link set lo up
dockerd --bridge=none --iptables=false --ip-forward=false --storage-driver=overlay2 >/tmp/dockerd.log 2>&1 &
engine=$!
if ! timeout 300 sh -c 'until docker version >/dev/null 2>&1; do sleep 1; done'; then
  cat /tmp/dockerd.log >&2
  exit 1
fi
wherry image samples
for archive in /tmp/*.tar; do
  if [ -e "$archive" ]; then docker load --input "$archive"; fi
done
kill $engine
wait $engine
rm -rf /tmp/* /root/.cache /root/.wherry
