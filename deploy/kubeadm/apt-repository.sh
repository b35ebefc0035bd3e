#!/bin/sh
# Makes the apt repositories of an upgradable machine, one for each minor version as upstream has them, and installs the
# packages of the first. A package only chooses among the machine's programs. It does so with a link in /etc, which is
# a volume as dpkg's own state is.
#   apt-repository.sh REPOSITORY,PACKAGE,VERSION,PROGRAM...
set -eu
umask 022
programs=/usr/local/lib/wherry-programs
repositories=$programs/apt
scratch=$(mktemp -d)
trap 'rm -r "$scratch"' EXIT
mkdir "$scratch/DEBIAN"
first=

for argument in "$@"; do
  IFS=, read -r repository package version program <<END
$argument
END
  folder=$repositories/$repository
  first=${first:-$folder}
  file=${package}_$version-1.1_all.deb
  cat >"$scratch/DEBIAN/control" <<END
Package: $package
Version: $version-1.1
Architecture: all
Maintainer: Wherry
Description: Makes /usr/bin/$package a link to $programs/$program
END
  printf '#!/bin/sh\nupdate-alternatives --quiet --install /usr/bin/%s %s %s 10\n' \
    "$package" "$package" "$programs/$program" >"$scratch/DEBIAN/postinst"
  printf '#!/bin/sh\nupdate-alternatives --quiet --remove-all %s\n' "$package" >"$scratch/DEBIAN/prerm"
  chmod 755 "$scratch" "$scratch/DEBIAN/postinst" "$scratch/DEBIAN/prerm"
  mkdir -p "$folder"
  dpkg-deb --build "$scratch" "$folder/$file" >/dev/null
  {
    cat "$scratch/DEBIAN/control"
    echo "Filename: ./$file"
    echo "Size: $(stat --format=%s "$folder/$file")"
    echo "SHA256: $(sha256sum "$folder/$file" | cut -d' ' -f1)"
    echo
  } >>"$folder/Packages"
done

for folder in "$repositories"/*; do
  printf 'Date: %s\nSHA256:\n %s %s Packages\n' "$(date --utc --rfc-email)" \
    "$(sha256sum "$folder/Packages" | cut -d' ' -f1)" "$(stat --format=%s "$folder/Packages")" >"$folder/Release"
done
mkdir -p /etc/apt/sources.list.d
echo "deb [trusted=yes] file:$first /" >/etc/apt/sources.list.d/kubernetes.list
dpkg --install "$first"/*.deb
apt-mark hold $(sed -n 's/^Package: //p' "$first/Packages")
