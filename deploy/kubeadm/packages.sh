#!/bin/sh
# The first step of "wherry node install": the packages of Debian or Ubuntu that a node needs. No package is removed or
# upgraded. The image runs this in a layer of its own, with "container", so a new release of Wherry downloads nothing.
set -eu
export DEBIAN_FRONTEND=noninteractive
programs=/usr/local/lib/wherry-programs
packages='ca-certificates containernetworking-plugins conntrack curl iproute2 iptables libatomic1 nftables openssl procps'
command -v containerd >/dev/null || packages="$packages containerd"
command -v busybox >/dev/null || packages="$packages busybox-static"

if [ "${1:-}" = container ]; then
  packages="$packages systemd systemd-sysv dbus haproxy kmod mount netbase openssh-client openssh-server sudo"
  # What exercises take for granted. binutils has strings, and bsdextrautils has hexdump and column.
  packages="$packages bash-completion bind9-dnsutils binutils bsdextrautils file gpg iputils-ping jq less lsof nano"
  packages="$packages net-tools netcat-openbsd psmisc strace tcpdump tree unzip vim wget xxd"
  printf 'force-unsafe-io\npath-exclude=/usr/share/locale/*\n' >/etc/dpkg/dpkg.cfg.d/wherry
  # A base of bootstrap.sh.
  if [ -d /var/cache/bootstrap ]; then
    dpkg --install --force-depends /var/cache/bootstrap/*.deb
    rm -r /var/cache/bootstrap
  fi
fi

missing=
for package in $packages; do
  [ "$(dpkg-query --show --showformat='${db:Status-Status}' "$package" 2>&1)" = installed ] || missing="$missing $package"
done
[ -n "$missing" ] || [ ! -d $programs ] || exit 0

if [ -n "$missing" ]; then
  apt-get -q update
  apt-get -q -y -o DPkg::Lock::Timeout=300 --no-install-recommends --no-remove install $missing
fi

# kubeadm needs etcd 3.5.11 or later. Its packages are only unpacked, because the server's would start an etcd.
version=$(LC_ALL=C apt-cache policy etcd-server | sed -n 's/^ *Candidate: \([0-9]\)/\1/p')
if [ ! -e $programs/etcdutl ] && dpkg --compare-versions "$version" ge 3.5.11; then
  scratch=$(mktemp -d)
  trap 'rm -r "$scratch"' EXIT
  chown _apt "$scratch"
  (cd "$scratch" && apt-get -q download etcd-server etcd-client)
  for package in "$scratch"/*.deb; do dpkg-deb --extract "$package" "$scratch/files"; done
  install -D -t $programs "$scratch"/files/usr/bin/etcd*
fi
mkdir -p $programs

# Exercises use the yq of Mike Farah, which Debian 13 has only as a backport. Its package "yq" has another syntax.
install_yq() {
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Codename: trixie' | head -n 1)
  [ -n "$mirror" ] || return 1
  echo "deb $mirror trixie-backports main" >/etc/apt/sources.list.d/wherry-backports.list
  apt-get -q update && apt-get -q -y --no-install-recommends install yq-go && ln -s /usr/bin/yq-go /usr/local/bin/yq
}

if [ "${1:-}" = container ]; then
  install_yq || echo 'packages.sh: continuing without yq' >&2
  rm -f /etc/apt/sources.list.d/wherry-backports.list
  # The package has made these, and clusters share the image.
  rm -f /etc/ssh/ssh_host_*
  apt-get clean
  rm -r /var/lib/apt/lists/*
fi
