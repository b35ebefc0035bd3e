// Finds a pod of kube-system on its machine by containerd's own files, so without the API and without the kubelet.
// Upstream: containerd's pkg/cri/annotations, and runtime/v2/bundle.go.

/** A function of the shell. The containers of a pod mostly share the shim of its sandbox, but on a busy machine not always. */
const CONTAINERS = String.raw`
containers() {
  cri='"io.kubernetes.cri'
  wanted="$cri.container-type\":\"([a-z]+)\".*$cri.sandbox-name\":\"($1)\",$cri.sandbox-namespace\":\"kube-system\""
  for config in $(grep -slE "$wanted" /run/containerd/io.containerd.runtime.v2.task/k8s.io/*/config.json); do
    pid=$(cat "$(dirname "$config")/init.pid") && shim=$(ps -o ppid= -p "$pid") || continue
    echo "$(sed -E "s/.*$wanted.*/\2 \1/" "$config")" $pid $shim
  done
}`;

/**
 * A script that runs `command` for the sandbox and each container of the pods whose names match the pattern. It has the
 * variables `pod`, `type` (`sandbox` or `container`), `pid` (of the first process) and `shim`.
 */
export function forEachContainer(pattern: string, command: string): string {
  return `${CONTAINERS}\ncontainers '${pattern}' | while read -r pod type pid shim; do ${command}; done`;
}
