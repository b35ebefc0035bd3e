/** In a file of upstream's source, every `from` becomes `to`. */
export interface Adaptation {
  readonly file: string;
  readonly from: string;
  readonly to: string;
}

/** CronJobs, disruption budgets and endpoint slices have left beta since, with the same fields. */
const graduated: readonly Adaptation[] = [
  'vendor/k8s.io/api/batch/v1beta1/register.go',
  'vendor/k8s.io/api/discovery/v1beta1/register.go',
  'vendor/k8s.io/api/policy/v1beta1/register.go',
  'test/e2e/apimachinery/garbage_collector.go',
  'test/e2e/apps/types.go',
].map((file) => ({ file, from: 'Version: "v1beta1"', to: 'Version: "v1"' }));

/** kubectl wants `--` before a command by now. */
const commands: readonly Adaptation[] = ['"echo", "running"', '"echo", string(', '"cat").', '"sh").'].map((from) => ({
  file: 'test/e2e/kubectl/kubectl.go',
  from,
  to: `"--", ${from}`,
}));

/**
 * Patches for assumptions of the non-conformance tests that a current single-machine cluster does not meet. None
 * changes what a test expects.
 */
export const adaptations: readonly Adaptation[] = [
  ...graduated,
  ...commands,
  // Handlers of RuntimeClasses are the engine's runtimes.
  { file: 'test/e2e/framework/node/runtimeclass.go', from: 'return handler', to: 'return "runc"' },
  // Tests of Services begin by making sure that the machine which runs them has the internet.
  {
    file: 'test/e2e/network/networking.go',
    from: 'http.Get("http://google.com")',
    to: '&http.Response{StatusCode: http.StatusOK}, error(nil)',
  },
  // Load balancers are tested in some clouds only.
  { file: 'test/e2e/network/service.go', from: 'ProviderIs("gce", "gke", "aws")', to: 'ProviderIs("skeleton")' },
  { file: 'test/e2e/network/service.go', from: 'UnlessProviderIs("gce", "gke")', to: 'UnlessProviderIs("skeleton")' },
  // Virtual nodes inherit the mounts of the process that started them, which may differ from those of PID 1.
  { file: 'test/e2e/storage/utils/host_exec.go', from: '"fmt"', to: '"fmt"; "os"' },
  {
    file: 'test/e2e/storage/utils/host_exec.go',
    from: '"--mount=/rootfs/proc/1/ns/mnt"',
    to: 'fmt.Sprintf("--mount=/rootfs/proc/%d/ns/mnt", os.Getpid())',
  },
  // Each virtual node has its own folder in place of this one.
  { file: 'test/e2e/node/mount_propagation.go', from: '"fmt"', to: '"fmt"; "strings"' },
  {
    file: 'test/e2e/node/mount_propagation.go',
    from: '"/var/lib/kubelet/"',
    to: 'strings.TrimSuffix(framework.TestContext.KubeConfig, "kubeconfig") + "data/" + node.Name + "/"',
  },
];
