import type { Ingress } from '@wherry/api';
import type { EventRecorder } from '@wherry/client';

/** Records an event when an Ingress names a TLS Secret that cannot be used, once until that changes. */
export class SecretWarnings {
  readonly #recorder: Pick<EventRecorder, 'event'>;
  readonly #isUsable: (secret: string) => boolean;
  /** The uid of an Ingress and the key of a Secret, for each problem of the last check. */
  #reported: ReadonlySet<string> = new Set();

  constructor(recorder: Pick<EventRecorder, 'event'>, isUsable: (secret: string) => boolean) {
    this.#recorder = recorder;
    this.#isUsable = isUsable;
  }

  check(ingresses: readonly Ingress[]): void {
    const problems = new Set<string>();
    for (const ingress of ingresses) {
      const secretNames = new Set(ingress.spec?.tls?.map((entry) => entry.secretName));
      for (const secretName of secretNames) {
        const secret = `${ingress.metadata?.namespace}/${secretName}`;
        if (!secretName || this.#isUsable(secret)) {
          continue;
        }
        const problem = `${ingress.metadata?.uid} ${secret}`;
        problems.add(problem);
        if (this.#reported.has(problem)) {
          continue;
        }
        const message = `Secret ${secret} of type kubernetes.io/tls is missing or has no valid certificate and key. The default certificate is served`;
        const regarding = { ...ingress, apiVersion: 'networking.k8s.io/v1', kind: 'Ingress' };
        this.#recorder.event(regarding, 'Warning', 'InvalidCertificate', message);
      }
    }
    this.#reported = problems;
  }
}
