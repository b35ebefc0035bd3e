#!/bin/sh
# enter.sh <tree> <command...>: runs the command with the tree as its root. Call it in new mount and PID namespaces.
# Not by chroot: dockerd needs a root that is a mount point.
set -eu
tree=$1
shift
mount --bind "$tree" "$tree"
cd "$tree"
mount -t proc proc proc
mount -t tmpfs tmpfs run
mount --rbind /sys sys
mount --rbind /dev dev
pivot_root . mnt
exec env -i HOME=/root PATH=/usr/local/bin:/usr/sbin:/usr/bin sh -c 'umount -l /mnt && exec "$@"' sh "$@"
