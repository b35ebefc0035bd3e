#!/bin/sh
# The last step of the image, in a privileged container with a volume on /mnt. It lets containerd unpack the pods'
# images once, instead of at each machine's first boot. The layers stay in the image, where all machines share them on
# disk and in memory. /var, of which each machine gets a copy, only has links to them.
set -eu
programs=/usr/local/lib/wherry-programs
root=/mnt/containerd

containerd --root $root --log-level error &
until [ -S /run/containerd/containerd.sock ]; do kill -0 $! && sleep 0.1 || exit 1; done
"$(dirname "$0")/../import-images.sh"
kill $!
wait

for layer in $programs/images/*/layer.tar; do
  ln -sf "$layer" "$root/io.containerd.content.v1.content/blobs/sha256/$(basename "${layer%/*}")"
done
mkdir $programs/layers
for snapshot in $root/io.containerd.snapshotter.v1.overlayfs/snapshots/*; do
  mv "$snapshot/fs" "$programs/layers/${snapshot##*/}"
  ln -s "$programs/layers/${snapshot##*/}" "$snapshot/fs"
done
# The kubelet shares the pods' copy of Node.js too.
ln -f $programs/layers/*/bin/node $programs/node
mv --no-target-directory $root /var/lib/containerd
