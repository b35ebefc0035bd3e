#!/bin/sh
# Puts the environment files of this host's daemons into /etc/wherry, and the unit that runs them into systemd. The unit
# runs the wherry that this script is part of, an installed package or a checkout. Nothing else is installed or removed.
#   HOSTS='host-1=192.0.2.11 host-2=192.0.2.12 host-3=192.0.2.13' sh deploy/systemd/install.sh host-2 store kubelet proxy
# HOSTS are all hosts with a store. With two addresses each (192.0.2.11,2001:db8::11) the cluster has both IP families.
# POD_NETWORK=vxlan tunnels the pods' traffic, for networks that drop packets with pod addresses.
# The daemons fail as those of Kubernetes do. MITIGATIONS=a,b switches on single mitigations, and FAILURES=mitigated all.
# Environment files that are there already are kept: they may have been changed by hand. Of a unit that changes, a copy is kept.
# On a host without a store ADDRESS is enough, and JOINED=1 says that "wherry join --out" has let it in:
#   JOINED=1 ADDRESS=192.0.2.14 sh deploy/systemd/install.sh host-4 kubelet proxy
set -eu

ETC=${ETC:-/etc/wherry}
STATE=${STATE:-/var/lib/wherry}
UNITS=${UNITS:-/etc/systemd/system}
POD_NETWORK=${POD_NETWORK:-auto}
FAILURES=${FAILURES:-upstream}
MITIGATIONS=${MITIGATIONS:-}

fail() {
  echo "install.sh: $1" >&2
  exit 1
}

[ $# -ge 2 ] || fail 'give the name of this host and its daemons'
[ -n "${HOSTS:-}${ADDRESS:-}" ] || fail 'set HOSTS to name=address of each host with a store'
case $POD_NETWORK in
  auto | vxlan) ;;
  *) fail "POD_NETWORK is \"$POD_NETWORK\": choose auto or vxlan" ;;
esac
case $FAILURES in
  upstream) ;;
  mitigated) [ -z "$MITIGATIONS" ] || fail 'MITIGATIONS needs FAILURES=upstream: a mitigated daemon has every mitigation' ;;
  *) fail "FAILURES is \"$FAILURES\": choose upstream or mitigated" ;;
esac
case $MITIGATIONS in
  *[!a-z,-]*) fail "MITIGATIONS is \"$MITIGATIONS\": give names from \"wherry lab mitigations\", separated by commas" ;;
esac
name=$1
shift

address=${ADDRESS:-}
members=
store_urls=
for host in ${HOSTS:-}; do
  case $host in
    ?*=?*) ;;
    *) fail "HOSTS has \"$host\", which is no name=address" ;;
  esac
  addresses=${host#*=}
  if [ "${host%%=*}" = "$name" ]; then address=$addresses; fi
  members=${members:+$members,}${host%%=*}=https://${addresses%%,*}:2380
  store_urls=${store_urls:+$store_urls,}https://${addresses%%,*}:2379
done
[ -n "$address" ] || fail "HOSTS does not have $name: set its ADDRESS"
pods=10.244.0.0/16
services=10.96.0.0/12
case $address in
  *,*)
    pods=$pods,fd00:10:244::/56
    services=$services,fd00:10:96::/112
    ;;
esac

here=$(cd "$(dirname "$0")" && pwd -P)
root=${here%/deploy/systemd}
[ -x "$root/wherry" ] || fail "there is no $root/wherry: run this script where it was installed, not a copy of it"
case $root in
  *[!A-Za-z0-9_@+=:,./-]*) fail "cannot write \"$root\" into a unit: install wherry to a path without spaces and special characters" ;;
esac
for daemon in "$@"; do
  [ -f "$here/env/$daemon.env" ] || fail "there is no daemon $daemon"
done

mkdir -p "$ETC" "$STATE" "$UNITS"
chmod 0700 "$ETC" "$STATE"
for daemon in "$@"; do
  template=$here/env/$daemon.env
  if [ -n "${JOINED:-}" ] && [ -f "$here/env/joined/$daemon.env" ]; then template=$here/env/joined/$daemon.env; fi
  if [ -e "$ETC/$daemon.env" ]; then
    echo "$ETC/$daemon.env: kept"
    continue
  fi
  sed -e "s|@NAME@|$name|g" -e "s|@ADDRESS@|${address%%,*}|g" -e "s|@ADDRESSES@|$address|g" \
    -e "s|@PODS@|$pods|g" -e "s|@SERVICES@|$services|g" -e "s|@POD_NETWORK@|$POD_NETWORK|g" \
    -e "s|@MEMBERS@|$members|g" -e "s|@STORE_URLS@|$store_urls|g" -e "s|@ETC@|$ETC|g" -e "s|@STATE@|$STATE|g" \
    "$template" >"$ETC/$daemon.env.new"
  printf 'WHERRY_FAILURES=%s\nWHERRY_MITIGATION=%s\n' "$FAILURES" "$MITIGATIONS" >>"$ETC/$daemon.env.new"
  mv "$ETC/$daemon.env.new" "$ETC/$daemon.env"
  echo "$ETC/$daemon.env: written"
done
sed -e "s|/opt/wherry|$root|" "$here/wherry@.service" >"$UNITS/wherry@.service.new"
if [ -e "$UNITS/wherry@.service" ] && ! cmp -s "$UNITS/wherry@.service.new" "$UNITS/wherry@.service"; then
  count=1
  while [ -e "$ETC/wherry@.service.~$count~" ]; do count=$((count + 1)); done
  cp "$UNITS/wherry@.service" "$ETC/wherry@.service.~$count~"
  echo "$ETC/wherry@.service.~$count~: the former unit"
fi
mv "$UNITS/wherry@.service.new" "$UNITS/wherry@.service"
echo "$UNITS/wherry@.service: runs $root/wherry"
