// Upstream: plugin/pkg/admission/serviceaccount/admission.go, limitSecretReferences and
// limitEphemeralContainerSecretReferences.
import type { Container, PodSpec, ServiceAccount } from '@wherry/api';

const ENFORCE_ANNOTATION = 'kubernetes.io/enforce-mountable-secrets';
const trueValues = new Set(['1', 't', 'T', 'true', 'TRUE', 'True']);

/** A place where a pod names a Secret. */
interface SecretUse {
  readonly place: string;
  readonly secret: string;
}

/** The reason why the pod may not use a Secret, if its ServiceAccount restricts pods to the Secrets that it lists. */
export function mountProblem(spec: PodSpec, account: ServiceAccount): string | undefined {
  if (!isEnforcing(account)) {
    return undefined;
  }
  const uses = [
    ...usesOfVolumes(spec),
    ...usesOfContainers(spec.initContainers, 'init container'),
    ...usesOfContainers(spec.containers, 'container'),
  ];
  return unlistedUse(uses, account) ?? unlistedPullSecret(spec, account);
}

/** Like `mountProblem`, for the containers that are added to a running pod. */
export function ephemeralMountProblem(spec: PodSpec, account: ServiceAccount): string | undefined {
  if (!isEnforcing(account)) {
    return undefined;
  }
  return unlistedUse(usesOfContainers(spec.ephemeralContainers, 'ephemeral container'), account);
}

function isEnforcing(account: ServiceAccount): boolean {
  return trueValues.has(account.metadata?.annotations?.[ENFORCE_ANNOTATION] ?? '');
}

function usesOfVolumes({ volumes = [] }: PodSpec): readonly SecretUse[] {
  return volumes.flatMap(({ secret }) =>
    secret === undefined ? [] : { place: 'volume with', secret: secret.secretName ?? '' },
  );
}

function usesOfContainers(
  containers: readonly Pick<Container, 'name' | 'env' | 'envFrom'>[] | undefined,
  containerKind: string,
): readonly SecretUse[] {
  const uses: SecretUse[] = [];
  for (const { name, env = [], envFrom = [] } of containers ?? []) {
    for (const variable of env) {
      const reference = variable.valueFrom?.secretKeyRef;
      if (reference === undefined) {
        continue;
      }
      const place = `${containerKind} ${name} with envVar ${variable.name} referencing`;
      uses.push({ place, secret: reference.name ?? '' });
    }
    for (const { secretRef } of envFrom) {
      if (secretRef === undefined) {
        continue;
      }
      uses.push({ place: `${containerKind} ${name} with envFrom referencing`, secret: secretRef.name ?? '' });
    }
  }
  return uses;
}

function unlistedUse(uses: readonly SecretUse[], account: ServiceAccount): string | undefined {
  const listed = new Set((account.secrets ?? []).map(({ name = '' }) => name));
  const use = uses.find(({ secret }) => !listed.has(secret));
  if (use === undefined) {
    return undefined;
  }
  return `${use.place} secret.secretName="${use.secret}" ${notListed(account)} secret`;
}

function unlistedPullSecret({ imagePullSecrets = [] }: PodSpec, account: ServiceAccount): string | undefined {
  const listed = new Set((account.imagePullSecrets ?? []).map(({ name = '' }) => name));
  for (const [index, { name = '' }] of imagePullSecrets.entries()) {
    if (!listed.has(name)) {
      return `imagePullSecrets[${index}].name="${name}" ${notListed(account)} imagePullSecret`;
    }
  }
  return undefined;
}

function notListed(account: ServiceAccount): string {
  return `is not allowed because service account ${account.metadata?.name} does not reference that`;
}
