#!/bin/sh
# Runs a command beside a Docker engine of its own. Call it as process 1 of new PID, mount and network namespaces: then the
# engine has the usual socket, reaches no other host, and ends with the command.
# Usage: with-engine.sh FOLDER 'FLAGS OF DOCKERD' COMMAND...
set -eu
folder=$1 flags=$2
shift 2
mount -t tmpfs run /run
mount --make-rshared /
ip link set lo up
echo '{}' >"$folder/daemon.json"
# shellcheck disable=SC2086
dockerd --config-file="$folder/daemon.json" --data-root="$folder/data" $flags >"$folder/dockerd.log" 2>&1 &
tries=0
until docker version >/dev/null 2>&1; do
  tries=$((tries + 1))
  if [ "$tries" -gt 300 ]; then
    tail -n 20 "$folder/dockerd.log" >&2
    exit 1
  fi
  sleep 0.2
done
"$@"
