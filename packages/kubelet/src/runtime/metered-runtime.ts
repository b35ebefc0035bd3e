// Upstream: pkg/kubelet/kuberuntime/instrumented_services.go.
import { type Clock, DEFAULT_BUCKETS, exponentialBuckets, type Logger, type Metrics } from '@wherry/daemon';
import { timed } from '../metrics/timed.ts';
import { failureFields, failureMessages } from './plan/call-failures.ts';
import { type Runtime, RuntimeError, type SandboxSpec } from './runtime.ts';

/** A RuntimeClass may name any handler. Further ones share a series. */
const HANDLERS_MAX = 100;

/** The `operation_type` of each method. Upstream has no `start_podsandbox`, since CRI creates and starts in one call. */
const operations: Partial<Record<string | symbol, string>> = {
  version: 'version',
  list: 'list_podsandbox',
  pod: 'podsandbox_status',
  createSandbox: 'run_podsandbox',
  startSandbox: 'start_podsandbox',
  stopSandbox: 'stop_podsandbox',
  createContainer: 'create_container',
  startContainer: 'start_container',
  updateContainer: 'update_container',
  stopContainer: 'stop_container',
  remove: 'remove_container',
  image: 'image_status',
  images: 'list_images',
  pullImage: 'pull_image',
  removeImage: 'remove_image',
  exec: 'exec_sync',
  openExec: 'exec',
  attach: 'attach',
} satisfies Partial<Record<keyof Runtime, string>>;

/** The methods of CRI whose failure is logged, for a runtime that is not reached through CRI. */
const criMethods: Partial<Record<string | symbol, string>> = {
  version: 'Version',
  list: 'ListPodSandbox',
  createSandbox: 'RunPodSandbox',
  startSandbox: 'RunPodSandbox',
  stopSandbox: 'StopPodSandbox',
  createContainer: 'CreateContainer',
  startContainer: 'StartContainer',
  stopContainer: 'StopContainer',
  remove: 'RemoveContainer',
  image: 'ImageStatus',
  pullImage: 'PullImage',
  exec: 'ExecSync',
} satisfies Partial<Record<keyof Runtime, string>>;

/**
 * The same runtime, with its calls in the `kubelet_runtime_operations_*` metrics.
 * @param logger gets the calls that fail. The client of a CRI runtime logs them itself.
 */
export function meteredRuntime<T extends Runtime>(runtime: T, metrics: Metrics, clock: Clock, logger?: Logger): T {
  const name = 'kubelet_runtime_operations';
  const labels = ['operation_type'];
  const total = metrics.counter(`${name}_total`, 'Cumulative number of runtime operations by operation type.', labels);
  const errors = metrics.counter(
    `${name}_errors_total`,
    'Cumulative number of runtime operation errors by operation type.',
    labels,
  );
  const duration = metrics.histogram(
    `${name}_duration_seconds`,
    'Duration in seconds of runtime operations. Broken down by operation type.',
    exponentialBuckets(0.005, 2.5, 14),
    labels,
  );
  // Only an administrator can create a RuntimeClass, and with it a handler.
  const sandboxErrors = metrics.counter(
    'kubelet_run_podsandbox_errors_total',
    'Sandboxes that the runtime could not run',
    ['runtime_handler'],
  );
  const sandboxDuration = metrics.histogram(
    'kubelet_run_podsandbox_duration_seconds',
    'Duration of creating sandboxes',
    DEFAULT_BUCKETS,
    ['runtime_handler'],
  );
  const handlers = new Set<string>();
  const observeSandbox = ({ runtimeHandler = '' }: SandboxSpec, seconds: number, hasFailed: boolean): void => {
    if (handlers.size < HANDLERS_MAX) {
      handlers.add(runtimeHandler);
    }
    const runtime_handler = handlers.has(runtimeHandler) ? runtimeHandler : 'other';
    sandboxDuration.observe({ runtime_handler }, seconds);
    if (hasFailed) {
      sandboxErrors.inc({ runtime_handler });
    }
  };
  return new Proxy(runtime, {
    get(target, key) {
      const member: unknown = Reflect.get(target, key);
      if (typeof member !== 'function') {
        return member;
      }
      const operation_type = operations[key];
      if (operation_type === undefined) {
        return member.bind(target);
      }
      return (...args: unknown[]) =>
        timed(
          clock,
          () => member.apply(target, args),
          (seconds, failure) => {
            total.inc({ operation_type });
            errors.inc({ operation_type }, failure === undefined ? 0 : 1);
            duration.observe({ operation_type }, seconds);
            if (key === 'createSandbox') {
              observeSandbox(args[0] as SandboxSpec, seconds, failure !== undefined);
            }
            const method = criMethods[key] ?? '';
            const message = failureMessages[method];
            if (failure?.error instanceof RuntimeError && message !== undefined) {
              logger?.warn({ err: failure.error.message, ...failureFields(method, args[0], args[1]) }, message);
            }
          },
        );
    },
  });
}
