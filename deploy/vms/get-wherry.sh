#!/bin/sh
# Makes the unpacked tarball the command "wherry". It gets its own Node.js, since a distribution's may be too old.
set -eu
umask 022
root=$(cd "$(dirname "$0")/../.." && pwd)

add_packages() {
  apt-get -q update
  DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=300 --no-install-recommends install "$@"
}

case $(uname -m) in
  x86_64) platform=linux-x64 ;;
  aarch64) platform=linux-arm64 ;;
  *) echo "get-wherry.sh: Wherry needs x86-64 or arm64, and this is $(uname -m)" >&2 && exit 1 ;;
esac
version=$(sed -n "s/.*\"node-$platform\": \"\(.*\)\".*/\1/p" "$root/packages/cli/package.json")

from_maker() {
  name=node-v$version-$platform
  mirror=${WHERRY_RELEASE_MIRROR:-https://}
  for file in SHASUMS256.txt "$name.tar.gz"; do
    curl --fail --silent --show-error --location --proto-redir =https --connect-timeout 10 --speed-time 60 \
      "${mirror%/}/nodejs.org/dist/v$version/$file" >"$file" || return
  done
  sha256sum --check --ignore-missing SHASUMS256.txt || return
  tar --extract --file "$name.tar.gz" --strip-components 1 "$name/bin/node"
}

from_npm() {
  echo "get-wherry.sh: cannot get Node.js $version from its maker, so npm is asked" >&2
  command -v npm >/dev/null || add_packages npm
  file=$(npm pack --loglevel error "node-$platform@$version")
  tar --extract --file "$file" --strip-components 1 package/bin/node
}

command -v curl >/dev/null || add_packages ca-certificates curl
# Node.js needs this library.
ls /usr/lib/*/libatomic.so.1 >/dev/null 2>&1 || add_packages libatomic1
if [ ! -S /run/dbus/system_bus_socket ]; then
  add_packages dbus
  systemctl start dbus
fi
if [ ! -x "$root/bin/node" ] || [ "$("$root/bin/node" --version)" != "v$version" ]; then
  scratch=$(mktemp -d -p /var/tmp)
  trap 'rm -r "$scratch"' EXIT
  cd "$scratch"
  from_maker || from_npm
  install -D bin/node "$root/bin/node"
fi
ln -sf "$root/wherry" /usr/local/bin/wherry
