#!/bin/sh
# Makes registry.sh the first mirror in containerd's hosts.toml of each registry. Other mirrors there stay, after it.
#   registry-hosts.sh CERTS_FOLDER FILE_WITH_REGISTRIES
set -eu
umask 022
certs=$1
registries=$2
table='[host."http://127.0.0.1:10290"]'
export entry="# This machine's own images, which a pull must not replace. wherry-registry-hosts.path keeps this entry here.
$table
  capabilities = [\"pull\", \"resolve\"]
"

while read -r registry; do
  file=$certs/$registry/hosts.toml
  mkdir -p "$certs/$registry"
  # containerd reads _default only for a registry without a folder of its own.
  if [ -e "$certs/_default/hosts.toml" ] && [ ! -e "$file" ]; then cp "$certs/_default/hosts.toml" "$file"; fi
  [ -e "$file" ] || touch "$file"
  until grep -qxF "$table" "$file"; do
    before=$(cksum <"$file")
    # The copy keeps the mode, since a mirror's headers can hold a password.
    cp -p "$file" "$file.new"
    awk '!added && /^[ \t]*\[/ { print ENVIRON["entry"]; added = 1 }
      { print }
      END { if (!added) print ENVIRON["entry"] }' "$file" >"$file.new"
    # Someone may still be writing the file.
    if [ "$(cksum <"$file")" = "$before" ]; then mv "$file.new" "$file"; else rm "$file.new"; fi
  done
done <"$registries"
