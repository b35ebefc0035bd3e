// Upstream: plugin/pkg/admission/serviceaccount/admission.go.

import {
  forbidden,
  internalError,
  type Pod,
  type PodSpec,
  pathSegmentProblems,
  resources,
  type ServiceAccount,
  type Volume,
  type VolumeMount,
} from '@wherry/api';
import { type Clock, type Random, randomSuffix } from '@wherry/daemon';
import { MIRROR_ANNOTATION } from '../../auth/node-authorizer.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { type AdmissionPlugin, displayName, isCreate } from '../chain.ts';
import { mountProblem } from './mountable-secrets.ts';

const MOUNT_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';
/** Upstream's lifetime of projected tokens. The token endpoint recognizes this value and may extend the token. */
const TOKEN_EXPIRATION_SECONDS = 3607;

/** How often and how far apart upstream retries the lookup of a missing `default` ServiceAccount. */
const DEFAULT_ATTEMPTS = 10;
const ATTEMPT_MS = 100;

/** Defaults a pod's ServiceAccount and mounts its token, CA and namespace. */
export function serviceAccount(reader: ObjectReader, random: Random, clock: Clock): AdmissionPlugin {
  return {
    name: 'ServiceAccount',
    resources: ['/pods'],
    async admit(attributes, object) {
      if (!isCreate(attributes)) {
        return object;
      }
      const pod = object as Pod;
      if (pod.metadata?.annotations?.[MIRROR_ANNOTATION] !== undefined) {
        checkMirrorPod(pod, attributes.name);
        return pod;
      }
      const accountName = pod.spec?.serviceAccountName || 'default';
      const account = await findAccount(attributes.namespace, accountName, reader, clock, random);
      if (account === undefined) {
        const reason = notFoundReason(accountName);
        const text = `error looking up service account ${attributes.namespace}/${accountName}: ${reason}`;
        throw forbidden(resources.pods, displayName(attributes), text);
      }
      if (pod.spec === undefined) {
        throw internalError('pod without spec passed the schema');
      }
      const problem = mountProblem(pod.spec, account);
      if (problem !== undefined) {
        throw forbidden(resources.pods, displayName(attributes), problem);
      }
      return { ...pod, spec: withAccount(pod.spec, account, accountName, random) };
    },
  };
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
    // Not abortable; the number of attempts bounds the wait.
    await clock.sleep(ATTEMPT_MS + random.integer(ATTEMPT_MS), new AbortController().signal);
  }
}

function checkMirrorPod(pod: Pod, name: string): void {
  if ((pod.spec?.serviceAccountName ?? '') !== '') {
    throw forbidden(resources.pods, name, 'a mirror pod may not reference service accounts');
  }
  const sources = (pod.spec?.volumes ?? []).flatMap(({ projected }) => projected?.sources ?? []);
  if (sources.some((source) => source.serviceAccountToken !== undefined)) {
    throw forbidden(resources.pods, name, 'a mirror pod may not use ServiceAccountToken volume projections');
  }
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
