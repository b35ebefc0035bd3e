#!/bin/sh
# Gives containerd the images that the installer made, unless it has them all. No registry has them, so they are pinned
# against the kubelet's garbage collection.
set -eu
folder=/usr/local/lib/wherry-programs
export CONTAINERD_NAMESPACE=k8s.io
read -r digest count <$folder/images.txt

[ "$(ctr images list --quiet "labels.\"io.wherry.archive\"==$digest" | grep -c /)" -lt "$count" ] || exit 0
# Only a local import names its images. That is the default before containerd 2, and 1.6 has no such flag.
local=$(ctr images import --help | grep -o -e '--local\b' | head -n 1)
output=$(tar --create --directory $folder/images . | ctr images import $local -)
for image in $(echo "$output" | sed -n 's/^unpacking \([^ ]*\) .*/\1/p'); do
  ctr images label "$image" io.cri-containerd.pinned=pinned "io.wherry.archive=$digest" >/dev/null
  echo "Imported $image"
done
