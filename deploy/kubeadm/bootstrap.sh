#!/bin/sh
# Writes FOLDER/root.tar with the essential packages of Debian 13, for an engine that reaches no registry. It needs apt
# and Debian's keys, and no root: the packages are only unpacked here, and packages.sh configures them in the image.
#   bootstrap.sh FOLDER MIRROR ARCHITECTURE
set -eu
umask 022
folder=$1
mirror=$2
architecture=$3
keys=/usr/share/keyrings/debian-archive-keyring.gpg
root=$folder/root

if [ ! -f $keys ]; then
  echo "bootstrap.sh: $keys is missing: install the package debian-archive-keyring" >&2
  exit 1
fi

mkdir -p "$folder/lists/partial" "$folder/none" "$root/var/cache/bootstrap/partial"
touch "$folder/status"
echo "deb [signed-by=$keys] $mirror trixie main" >"$folder/sources.list"
# Of the host's settings, only those for downloads apply. Its hooks must not run.
apt-config dump Acquire::http Acquire::https >"$folder/apt.conf"
cat >>"$folder/apt.conf" <<END
APT::Architecture "$architecture";
APT::Architectures "$architecture";
APT::Install-Recommends "false";
APT::Sandbox::User "$(id -un)";
Acquire::Languages "none";
Dir::Cache "$folder";
Dir::Cache::Archives "$root/var/cache/bootstrap";
Dir::Etc "$folder";
Dir::Etc::Parts "none";
Dir::Etc::PreferencesParts "none";
Dir::Etc::SourceParts "none";
Dir::State "$folder";
Dir::State::Status "$folder/status";
END
export APT_CONFIG="$folder/apt.conf"
apt-get -q --error-on=any update
apt-get -q -y --download-only install '?essential' apt mawk

for package in "$root"/var/cache/bootstrap/*.deb; do dpkg-deb --extract "$package" "$root"; done
echo "deb $mirror trixie main" >"$root/etc/apt/sources.list"
tar --create --file "$folder/root.tar" --directory "$root" --owner=0 --group=0 --numeric-owner .
