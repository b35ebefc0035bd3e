// Wherry's API server does not start with a stored MutatingAdmissionPolicy that it would ignore without being asked to.
// Upstream's would, so `up` reads the store for it.
import { posix } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { operate } from '../daemons/operate.ts';
import { type DaemonSpec, findFlag, flagValue } from '../state/daemon-spec.ts';

const GATE = 'MutatingAdmissionPolicy';
/** From this minor version of Kubernetes, the gate is on by default. */
const STABLE_SINCE_MINOR = 36;
/** How many policies the error names. */
const NAMES_MAX = 5;

/** Whether this is upstream's API server with the gate off, although no flag says so. */
export function ignoresPoliciesByDefault(spec: DaemonSpec): boolean {
  if (spec.kind !== 'apiserver' || spec.official === undefined) {
    return false;
  }
  const minor = Number(/1\.(\d+)/.exec(spec.official.version)?.[1]);
  const items = (flag: string): readonly string[] => findFlag(spec, flag)?.split(',') ?? [];
  const setsGate = items('feature-gates').some((item) =>
    /^\s*(kube:)?(MutatingAdmissionPolicy|AllBeta)\s*=/.test(item),
  );
  return !(minor >= STABLE_SINCE_MINOR || setsGate || items('disable-admission-plugins').includes(GATE));
}

/**
 * The names of the MutatingAdmissionPolicies in an API server's store; none if there is no binding. Only keys are read,
 * since the values may be protobuf, or encrypted.
 */
export async function storedPolicies(context: Context, apiserver: DaemonSpec): Promise<readonly string[]> {
  const connection = {
    endpoints: flagValue(apiserver, 'etcd-servers').split(','),
    ca: findFlag(apiserver, 'etcd-cafile'),
    cert: findFlag(apiserver, 'etcd-certfile'),
    key: findFlag(apiserver, 'etcd-keyfile'),
  };
  const prefix = posix.join('/', findFlag(apiserver, 'etcd-prefix') ?? 'registry', 'mutatingadmissionpolic');
  const request = { kind: 'readPrefix', connection, prefix };
  const { values } = await operate<{ readonly values: readonly { readonly key: string }[] }>(context, request);
  const namesBelow = (rest: string): readonly string[] =>
    values.filter(({ key }) => key.startsWith(prefix + rest)).map(({ key }) => posix.basename(key));
  return namesBelow('ybindings/').length === 0 ? [] : namesBelow('ies/');
}

export function unappliedPolicies(names: readonly string[]): Failure {
  const shown = names.slice(0, NAMES_MAX).map((name) => `"${name}"`);
  const more = names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : '';
  const flag = `--kube-apiserver-arg feature-gates=${GATE}`;
  return new Failure(
    `Cannot start kube-apiserver: the stored ${GATE} ${shown.join(', ')}${more} would not be applied, because its feature gate is off by default. ` +
      `To apply it, give "up" ${flag}=true --kube-apiserver-arg runtime-config=admissionregistration.k8s.io/v1beta1=true. ` +
      `To run without it, give ${flag}=false`,
  );
}
