# The functions that the lines in cases/ use. Descriptor 3 is the compared output, also inside a pipe.
exec 3>&1

# The program under test.
k() { "$PROGRAM" "$@"; echo "[exit $?]" >&3; }

# The same without its output, for what has none that a script would read.
q() { k "$@" >&2; }

# A manifest with a sed script applied.
with() { sed -E "$2" "$1.yaml"; }

# Applies a manifest, and then its changed form.
reapply() { k apply -f "$1.yaml"; with "$1" "$2" | k apply -f - "${@:3}"; }

# Runs "edit" with a sed script as the editor.
edit() { KUBE_EDITOR="sed -i -E '$1'" k edit "${@:2}"; }

# Prints the first lines of a command that does not end, and runs a command after the first of them.
first() {
  local count=$1 then=$2 line pid
  exec 4< <(exec "$PROGRAM" "${@:3}")
  pid=$!
  while ((count-- > 0)) && read -r line <&4; do
    echo "$line" | sed -E 's/127.0.0.1:[0-9]{5}/127.0.0.1:PORT/'
    eval "$then"
    then=
  done
  kill "$pid"
}

# Connects to the port in $line, and waits until the connection ends. kubectl has reached the pod before it listens.
connect() { [[ $PROGRAM == *kubectl ]] || { [[ $line =~ :([0-9]+) ]] && cat <"/dev/tcp/127.0.0.1/${BASH_REMATCH[1]}"; }; }
forward() { first 1 connect port-forward --address=127.0.0.1 "$@"; }

# Does what a kubelet would: ends a pod's container with an exit code, once the pod exists.
ends() {
  local phase=Failed
  [ "$2" != 0 ] || phase=Succeeded
  until kubectl get pod "$1"; do sleep 0.1; done
  kubectl patch pod "$1" --subresource=status --type=merge -p "status: {phase: $phase, containerStatuses: [
    {name: $1, image: x, imageID: x, ready: false, restartCount: 0, state: {terminated: {exitCode: $2}}}]}"
} >&2

# The program with the front, or with the API server itself, at an address to which the proxy variables apply.
far() { k --server "${FRONT/127.0.0.1/0.0.0.0}" "$@"; }
secure() {
  k --server "${SERVER/127.0.0.1/0.0.0.0}" --tls-server-name localhost --certificate-authority ~/ca.pem \
    --client-certificate ~/cert.pem --client-key ~/key.pem "$@"
}
