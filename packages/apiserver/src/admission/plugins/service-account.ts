// Upstream: plugin/pkg/admission/serviceaccount/admission.go.

import {
  forbidden,
  internalError,
  type Pod,
  type PodSpec,
  pathSegmentProblems,
  resources,
  type ServiceAccount,
  type StatusError,
  secretsOf,
  type Volume,
  type VolumeMount,
} from '@wherry/api';
import { type Clock, declareWait, type Random, randomSuffix } from '@wherry/daemon';
import { MIRROR_ANNOTATION } from '../../auth/node-authorizer.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { genericError } from '../../request/generic-error.ts';
import { type AdmissionAttributes, type AdmissionPlugin, displayName, isCreate, objectName } from '../chain.ts';
import { ephemeralMountProblem, mountProblem } from './mountable-secrets.ts';

const MOUNT_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';
/** Upstream's lifetime of projected tokens. The token endpoint recognizes this value and may extend the token. */
const TOKEN_EXPIRATION_SECONDS = 3607;

/** How often and how far apart upstream retries the lookup of a missing `default` ServiceAccount. */
const DEFAULT_ATTEMPTS = 10;
const LOOKUP_PAUSE = declareWait({
  id: 'default-account-lookup',
  ms: 100,
  upstream: {
    source: 'plugin/pkg/admission/serviceaccount/admission.go, getServiceAccount',
    length: 'ten attempts, 100 to 200 ms apart',
  },
  standing: {
    kind: 'unchecked',
    why: 'It delays only the refusal of a pod in a namespace that lacks its default ServiceAccount.',
  },
});

/** Defaults a pod's ServiceAccount and mounts its token, CA and namespace. */
export function serviceAccount(reader: ObjectReader, random: Random, clock: Clock): AdmissionPlugin {
  /** @throws StatusError Forbidden */
  async function accountOf(attributes: AdmissionAttributes, name: string): Promise<ServiceAccount> {
    const { namespace } = attributes;
    if (name === '') {
      throw deny(attributes, `no service account specified for pod ${namespace}/${objectName(attributes)}`);
    }
    const account = await findAccount(namespace, name, reader, clock, random);
    if (account === undefined) {
      throw deny(attributes, `error looking up service account ${namespace}/${name}: ${notFoundReason(name)}`);
    }
    return account;
  }

  return {
    name: 'ServiceAccount',
    resources: ['/pods'],
    async admit(attributes, object) {
      if (!isCreate(attributes)) {
        return object;
      }
      const pod = object as Pod;
      if (isMirrorPod(pod)) {
        reject(attributes, mirrorPodProblem(pod));
        return pod;
      }
      const spec = specOf(pod);
      const accountName = spec.serviceAccountName || 'default';
      const account = await accountOf(attributes, accountName);
      reject(attributes, mountProblem(spec, account));
      return { ...pod, spec: withAccount(spec, account, accountName, random) };
    },
    // A webhook may have changed the pod since `admit` saw it.
    async validate(attributes) {
      const addsContainers = attributes.subresource === 'ephemeralcontainers';
      if (!addsContainers && !isCreate(attributes)) {
        return;
      }
      const pod = attributes.object as Pod;
      if (!addsContainers && isMirrorPod(pod)) {
        reject(attributes, mirrorPodProblem(pod));
        return;
      }
      const spec = specOf(pod);
      const account = await accountOf(attributes, spec.serviceAccountName ?? '');
      if (!addsContainers) {
        reject(attributes, mountProblem(spec, account));
        return;
      }
      const problem = ephemeralMountProblem(spec, account);
      // Upstream answers this one refusal with 500.
      if (problem !== undefined) {
        throw genericError(problem);
      }
    },
  };
}

function deny(attributes: AdmissionAttributes, text: string): StatusError {
  return forbidden(resources.pods, displayName(attributes), text);
}

function reject(attributes: AdmissionAttributes, problem: string | undefined): void {
  if (problem !== undefined) {
    throw deny(attributes, problem);
  }
}

function specOf({ spec }: Pod): PodSpec {
  if (spec === undefined) {
    throw internalError('pod without spec passed the schema');
  }
  return spec;
}

function isMirrorPod(pod: Pod): boolean {
  return pod.metadata?.annotations?.[MIRROR_ANNOTATION] !== undefined;
}

function notFoundReason(name: string): string {
  const problems = pathSegmentProblems(name);
  const quoted = JSON.stringify(name);
  return problems.length === 0
    ? `serviceaccount ${quoted} not found`
    : `invalid resource name ${quoted}: [${problems.join(' ')}]`;
}

/** Retries for `default`, which the controller-manager may still be creating in a new namespace. */
async function findAccount(
  namespace: string,
  name: string,
  reader: ObjectReader,
  clock: Clock,
  random: Random,
): Promise<ServiceAccount | undefined> {
  const attempts = name === 'default' ? DEFAULT_ATTEMPTS : 1;
  for (let attempt = 1; ; attempt += 1) {
    const found = await reader.readFresh(resources.serviceaccounts, namespace, name);
    if (found !== undefined || attempt === attempts) {
      return found;
    }
    // The sleep cannot be aborted, but the number of attempts bounds the wait.
    await clock.sleep(LOOKUP_PAUSE.ms + random.integer(LOOKUP_PAUSE.ms), new AbortController().signal);
  }
}

function mirrorPodProblem(pod: Pod): string | undefined {
  if ((pod.spec?.serviceAccountName ?? '') !== '') {
    return 'a mirror pod may not reference service accounts';
  }
  if (secretsOf(pod).size > 0) {
    return 'a mirror pod may not reference secrets';
  }
  const sources = (pod.spec?.volumes ?? []).flatMap(({ projected }) => projected?.sources ?? []);
  if (sources.some((source) => source.serviceAccountToken !== undefined)) {
    return 'a mirror pod may not use ServiceAccountToken volume projections';
  }
  return undefined;
}

function withAccount(spec: PodSpec, account: ServiceAccount, name: string, random: Random): PodSpec {
  const secrets = account.imagePullSecrets ?? [];
  const named: PodSpec = {
    ...spec,
    serviceAccountName: name,
    serviceAccount: name,
    ...((spec.imagePullSecrets ?? []).length === 0 && secrets.length > 0 ? { imagePullSecrets: secrets } : {}),
  };
  const mount = spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true;
  return mount ? withToken(named, random) : named;
}

function withToken(spec: PodSpec, random: Random): PodSpec {
  const existing = spec.volumes?.find((volume) => volume.name.startsWith('kube-api-access-'));
  const volume = existing ?? tokenVolume(`kube-api-access-${randomSuffix(random)}`);
  const mount: VolumeMount = { name: volume.name, readOnly: true, mountPath: MOUNT_PATH };
  let mounted = false;
  const withMount = <C extends { readonly volumeMounts?: readonly VolumeMount[] }>(container: C): C => {
    if (container.volumeMounts?.some(({ mountPath }) => mountPath === MOUNT_PATH)) {
      return container;
    }
    mounted = true;
    return { ...container, volumeMounts: [...(container.volumeMounts ?? []), mount] };
  };
  const containers = spec.containers.map(withMount);
  const initContainers = spec.initContainers?.map(withMount);
  if (!mounted) {
    return spec;
  }
  return {
    ...spec,
    containers,
    ...(initContainers === undefined ? {} : { initContainers }),
    ...(existing === undefined ? { volumes: [...(spec.volumes ?? []), volume] } : {}),
  };
}

function tokenVolume(name: string): Volume {
  return {
    name,
    projected: {
      defaultMode: 0o644,
      sources: [
        { serviceAccountToken: { expirationSeconds: TOKEN_EXPIRATION_SECONDS, path: 'token' } },
        { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
        {
          downwardAPI: {
            items: [{ path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } }],
          },
        },
      ],
    },
  };
}
