#!/bin/sh
# Runs HAProxy in front of the machines: on port 6443 for the API servers, and on each published port.
#   balancer.sh 'SERVER...' 'NODE...' [PORT:TARGET]...
# With WHERRY_CLIENTS, a range, it closes the connections that come from any other.
# With WHERRY_UNREADY_FALLBACK, the API servers that listen get the requests while none is healthy.
set -eu
servers=$1
nodes=$2
shift 2
guard=
[ -z "${WHERRY_CLIENTS:-}" ] || guard="tcp-request connection reject unless { src $WHERRY_CLIENTS }"

{
  cat <<END
global
  maxconn 4000
  log stdout format raw daemon notice
defaults
  log global
  timeout connect 2s
  timeout client 4h
  timeout server 4h
  timeout check 5s
  option redispatch 1
  balance roundrobin
  default-server inter 2s downinter 500ms rise 1 fall 2
listen api
  bind :6443
  $guard
  option httpchk GET /healthz
END
  # A single API server gets the requests whatever its health, so that clients see its own answers.
  case $servers in *' '*) check='check check-ssl verify none' ;; *) check= ;; esac
  for address in $servers; do echo "  server $address $address:6443 $check"; done
  if [ -n "${WHERRY_UNREADY_FALLBACK:-}" ]; then
    printf '  use_backend unready if { nbsrv(api) eq 0 }\nbackend unready\n'
    for address in $servers; do echo "  server $address $address:6443"; done
  fi
  for published in "$@"; do
    printf 'listen port-%s\n  bind :%s\n  %s\n  retries 20\n' "${published%:*}" "${published%:*}" "$guard"
    # The health port of kube-proxy, as a cloud's balancer checks it. A check of the target would reach the pods.
    for address in $nodes; do echo "  server $address $address:${published#*:} check port 10256"; done
  done
} >/tmp/haproxy.cfg
exec haproxy -db -f /tmp/haproxy.cfg
