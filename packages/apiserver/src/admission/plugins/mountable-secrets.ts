// Upstream: plugin/pkg/admission/serviceaccount/admission.go, limitSecretReferences.
import type { Container, PodSpec, ServiceAccount } from '@wherry/api';

const ENFORCE_ANNOTATION = 'kubernetes.io/enforce-mountable-secrets';
const trueValues = new Set(['1', 't', 'T', 'true', 'TRUE', 'True']);

/** The reason why the pod may not use a Secret, if its ServiceAccount restricts pods to the Secrets that it lists. */
export function mountProblem(spec: PodSpec, account: ServiceAccount): string | undefined {
  if (!trueValues.has(account.metadata?.annotations?.[ENFORCE_ANNOTATION] ?? '')) {
    return undefined;
  }
  const name = account.metadata?.name ?? '';
  const mountable = new Set((account.secrets ?? []).map((secret) => secret.name));
  const tail = `is not allowed because service account ${name} does not reference that secret`;
  for (const { secret } of spec.volumes ?? []) {
    if (secret !== undefined && !mountable.has(secret.secretName)) {
      return `volume with secret.secretName="${secret.secretName ?? ''}" ${tail}`;
    }
  }
  const inContainers = (containers: readonly Container[] | undefined, containerKind: string): string | undefined => {
    for (const container of containers ?? []) {
      for (const { name: variable, valueFrom } of container.env ?? []) {
        const reference = valueFrom?.secretKeyRef;
        if (reference !== undefined && !mountable.has(reference.name)) {
          return `${containerKind} ${container.name} with envVar ${variable} referencing secret.secretName="${reference.name ?? ''}" ${tail}`;
        }
      }
    }
    return undefined;
  };
  const pullable = new Set((account.imagePullSecrets ?? []).map((secret) => secret.name));
  const wrongPull = (spec.imagePullSecrets ?? []).findIndex((secret) => !pullable.has(secret.name));
  return (
    inContainers(spec.initContainers, 'init container') ??
    inContainers(spec.containers, 'container') ??
    (wrongPull === -1
      ? undefined
      : `imagePullSecrets[${wrongPull}].name="${spec.imagePullSecrets?.[wrongPull]?.name ?? ''}" is not allowed because service account ${name} does not reference that imagePullSecret`)
  );
}
