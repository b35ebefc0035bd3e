#!/bin/sh
# The entry point of the image of a CoreDNS before 1.10, such as conda-forge's. That does not start with the two
# "disable" lines of kubeadm's Corefile, so it gets a copy without them. kubeadm restores those lines at each upgrade.
set -eu
[ "${1:-}" = -conf ] && [ -r "${2:-}" ] || exec coredns "$@"
corefile=$2
shift 2
# The pod's root is read-only.
copy=/dev/shm/Corefile

update_copy() {
  sed -E 's/^ *disable (success|denial) .*//' "$corefile" >$copy.new && mv $copy.new $copy
}

update_copy
# For the plugin "reload".
while sleep 5; do update_copy || true; done &
exec coredns -conf $copy "$@"
