// How often pods and containers were started, and how often that failed. All nodes of a process share the counters.
// Upstream: pkg/kubelet/metrics/metrics.go.
import { type Metrics, QuickCounter } from '@wherry/daemon';

export type ContainerType = 'container' | 'init_container' | 'ephemeral_container';

/** Upstream's admissionRejectionReasons, as far as this kubelet gives them. */
const rejectionReasons = new Set([
  ...['AppArmor', 'Evicted', 'NodeShutdown', 'SysctlForbidden', 'UnexpectedAdmissionError'],
  ...['OutOfcpu', 'OutOfmemory', 'OutOfephemeral-storage', 'OutOfpods'],
  ...['PodOSNotSupported', 'PodOSSelectorNodeLabelDoesNotMatch', 'VolumeAttachmentLimitExceeded'],
]);

export class PodCounters {
  readonly #sandboxes;
  readonly #sandboxErrors;
  readonly #containers;
  readonly #containerErrors;
  readonly #rejections;
  readonly #preemptions;

  constructor({ registry }: Metrics) {
    const counter = (name: string, help: string) => new QuickCounter(registry, `kubelet_${name}`, help);
    this.#sandboxes = counter('started_pods_total', 'Attempts to create a sandbox').labels({});
    this.#sandboxErrors = counter('started_pods_errors_total', 'Failed attempts to create a sandbox').labels({});
    this.#containers = counter('started_containers_total', 'Attempts to start a container');
    this.#containerErrors = counter('started_containers_errors_total', 'Failed attempts to start a container');
    this.#rejections = counter('admission_rejections_total', 'Pods that the node has rejected');
    this.#preemptions = counter('preemptions', 'Pods that were evicted to make room for a critical one');
  }

  sandboxAttempted(): void {
    this.#sandboxes.inc();
  }

  sandboxFailed(): void {
    this.#sandboxErrors.inc();
  }

  /** @param code the reason of a failure, such as `ErrImagePull` */
  containerAttempted(container_type: ContainerType, code: string | undefined): void {
    this.#containers.labels({ container_type }).inc();
    if (code !== undefined) {
      this.#containerErrors.labels({ code, container_type }).inc();
    }
  }

  /** A reason can contain the name of any resource, so only known ones become labels. */
  rejected(reason: string): void {
    const other = reason.startsWith('OutOf') ? 'OutOfExtendedResources' : 'Other';
    this.#rejections.labels({ reason: rejectionReasons.has(reason) ? reason : other }).inc();
  }

  /** @param reason why the critical pod did not fit. Other pods hold that resource, so the node has it. */
  preempted(reason: string): void {
    this.#preemptions.labels({ preemption_signal: reason.replace('OutOf', '') }).inc();
  }
}
