#!/bin/sh
# Lets the control planes share an address by VRRP (RFC 5798). One whose API server is alive has it.
#   keepalived.sh ADDRESS
set -eu
address=$1

device=$(ip -4 route show match "$address" scope link | sed -n '1s/.* dev \([^ ]*\).*/\1/p')
if [ -z "$device" ]; then
  echo "keepalived.sh: $address is in none of this host's networks" >&2
  exit 1
fi

if ! command -v keepalived >/dev/null; then
  apt-get -q update
  DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=300 --no-install-recommends install keepalived
fi

config=/etc/keepalived/keepalived.conf
cat >$config.new <<END
global_defs {
  enable_script_security
  script_user nobody
}
# "kubeadm init" needs the address before there is an API server.
vrrp_script installed {
  script "/usr/bin/test -e /etc/kubernetes/manifests/kube-apiserver.yaml"
  user root
  interval 2
  weight 10
}
vrrp_script alive {
  script "/usr/bin/curl --silent --fail --insecure --max-time 5 https://127.0.0.1:6443/livez"
  interval 2
  timeout 6
  fall 2
  weight 50
}
vrrp_instance api {
  interface $device
  virtual_router_id $((${address##*.} % 255 + 1))
  priority 100
  virtual_ipaddress {
    $address/32
  }
  track_script {
    installed
    alive
  }
}
END
if cmp -s $config.new $config; then rm $config.new; else mv --verbose --backup=numbered $config.new $config; fi
systemctl reload-or-restart keepalived
