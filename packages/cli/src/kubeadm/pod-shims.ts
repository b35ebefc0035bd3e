// Finds a pod of kube-system on its machine by containerd's own files, so without the API and without the kubelet.
// Upstream: containerd's pkg/cri/annotations, and runtime/v2/bundle.go.

/** A function of the shell. It prints the name, the pid of the shim and the pid of the sandbox of each pod that matches `$1`. */
export const SANDBOXES = String.raw`
sandboxes() {
  cri='"io.kubernetes.cri'
  wanted="$cri.container-type\":\"sandbox\".*$cri.sandbox-name\":\"($1)\",$cri.sandbox-namespace\":\"kube-system\""
  for config in $(grep -slE "$wanted" /run/containerd/io.containerd.runtime.v2.task/k8s.io/*/config.json); do
    sandbox=$(cat "$(dirname "$config")/init.pid") && shim=$(ps -o ppid= -p "$sandbox") || continue
    echo "$(sed -E "s/.*$wanted.*/\1/" "$config")" $shim $sandbox
  done
}`;

/** A script that runs `command` for each of those pods, with the variables `pod`, `shim` and `sandbox`. */
export function forEachPod(pattern: string, command: string): string {
  return `${SANDBOXES}\nsandboxes '${pattern}' | while read -r pod shim sandbox; do ${command}; done`;
}
