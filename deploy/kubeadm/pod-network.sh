#!/bin/sh
# Connects the pods of nodes that share a link, without a daemon. Every node takes the whole pod range to be on that
# link, and answers ARP requests for the pods to which it has a route of its own (proxy ARP, RFC 1027).
#   pod-network.sh start|stop
set -eu
range=${POD_RANGE:-10.244.0.0/16}

# The route tells which device an earlier start has chosen, since DEVICE may have changed.
earlier=$(ip -4 route show exact "$range" protocol kernel | sed -n '1s/.* dev \([^ ]*\).*/\1/p')
if [ -n "$earlier" ]; then
  ip route delete "$range" dev "$earlier"
  echo 0 >"/proc/sys/net/ipv4/conf/$earlier/proxy_arp"
fi
nft 'add table ip wherry-pod-network; delete table ip wherry-pod-network'
for side in --source --destination; do
  rule="FORWARD $side $range --jump ACCEPT"
  if iptables --wait --check $rule 2>/dev/null; then iptables --wait --delete $rule; fi
  # Docker and ufw set this chain's policy to DROP. A machine in a container has neither.
  if [ "$1" = start ] && ! systemd-detect-virt --quiet --container; then iptables --wait --append $rule; fi
done
if [ "$1" = stop ]; then exit 0; fi

# With Debian's "allow-hotplug", network-online.target does not wait for DHCP.
for second in $(seq 60); do
  device=${DEVICE:-$(ip -4 route show default | sed -n '1s/.* dev \([^ ]*\).*/\1/p')}
  if [ -n "$device" ] && [ -n "$(ip -4 address show dev "$device" up)" ]; then break; fi
  if [ "$second" = 60 ]; then
    echo "pod-network.sh: ${device:-the default route} is not up: set DEVICE in /etc/default/wherry-pod-network" >&2
    exit 1
  fi
  sleep 1
done

echo 1 >"/proc/sys/net/ipv4/conf/$device/proxy_arp"
echo 0 >"/proc/sys/net/ipv4/neigh/$device/proxy_delay"
# systemd-networkd removes the routes of any other protocol when it restarts.
ip route replace "$range" dev "$device" protocol kernel
# The first chain comes after the rules of kube-proxy, which have priority 100. The second is for pods that start before
# kube-proxy: their connections to the Services of the API and DNS would leave by the default route, and stay on it.
nft --file - <<END
table ip wherry-pod-network {
  chain postrouting {
    type nat hook postrouting priority 110;
    ip saddr $range ip daddr != $range masquerade
  }
  chain forward {
    type filter hook forward priority 0;
    ip saddr $range ip daddr { 10.96.0.1, 10.96.0.10 } drop
  }
}
END

# In a container, no connection to a Service leaves by the default route: a transparent proxy outside would answer in its
# place. The host's own network may have this range too, so other name servers and a configured proxy stay reachable.
if [ -d /run/wherry ]; then
  ports=1-65535
  if [ -s /run/wherry/proxies ]; then ports=443; fi
  nft "table ip wherry-pod-network { chain leaving { type filter hook postrouting priority 0
    oifname \"eth*\" ip daddr 10.96.0.10 drop
    oifname \"eth*\" ip daddr 10.96.0.0/12 tcp dport $ports drop; }; }"
fi
