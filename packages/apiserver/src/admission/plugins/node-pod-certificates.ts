// Upstream: plugin/pkg/admission/noderestriction/admission.go, admitPodCertificateRequest.
import {
  type ApiObject,
  notFound,
  type Pod,
  type PodCertificateRequest,
  quote,
  type Resource,
  resources,
} from '@wherry/api';
import { type Authorizer, forResource, retryUntilWebhooksAnswer } from '../../auth/authorizer.ts';
import { MIRROR_ANNOTATION } from '../../auth/node-authorizer.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { genericError } from '../../request/generic-error.ts';
import type { AdmissionAttributes } from '../chain.ts';

/**
 * The reason why a kubelet may not make the request, if any. It must name a pod on that node, with the pod's account
 * and one of its signers. A signer believes these fields.
 * @throws StatusError if the cause may be a cache that is behind, so that the kubelet tries again
 */
export function podCertificateProblem(
  attributes: AdmissionAttributes,
  node: string,
  reader: ObjectReader,
  authorizer: Authorizer,
): string | undefined | Promise<string | undefined> {
  const { operation, namespace } = attributes;
  if (operation !== 'CREATE') {
    return `unexpected operation ${operation}`;
  }
  const { spec } = attributes.object as PodCertificateRequest;
  const {
    nodeName = '',
    nodeUID = '',
    podName = '',
    podUID = '',
    serviceAccountName = '',
    serviceAccountUID = '',
  } = spec;
  if (nodeName !== node) {
    return `PodCertificateRequest.Spec.NodeName=${quote(nodeName)}, which is not the requesting node ${quote(node)}`;
  }
  const podKey = quote(`${namespace}/${podName}`);
  const subject = `PodCertificateRequest for pod ${podKey}`;

  const nodeUid = readNamed(reader, resources.nodes, 'node', '', node).metadata.uid;
  if (nodeUid !== nodeUID) {
    throw genericError(
      `${subject} names node UID ${quote(nodeUID)}, inconsistent with the running node (${quote(nodeUid)})`,
    );
  }

  const pod = readNamed(reader, resources.pods, 'pod', namespace, podName);
  if (pod.metadata.uid !== podUID) {
    throw genericError(
      `${subject} contains pod UID (${quote(podUID)}) which differs from running pod ${quote(pod.metadata.uid)}`,
    );
  }
  if (pod.spec?.nodeName !== node) {
    return `pod ${podKey} is not running on node ${quote(node)} named in the PodCertificateRequest`;
  }
  if (pod.metadata.annotations?.[MIRROR_ANNOTATION] !== undefined) {
    return `pod ${podKey} is a mirror pod`;
  }

  const { serviceAccountName: accountOfPod = '' } = pod.spec;
  if (accountOfPod !== serviceAccountName) {
    return `${subject} contains serviceAccountName (${quote(serviceAccountName)}) that differs from running pod (${quote(accountOfPod)})`;
  }
  const accountUid = readNamed(reader, resources.serviceaccounts, 'service account', namespace, accountOfPod).metadata
    .uid;
  if (accountUid !== serviceAccountUID) {
    throw genericError(
      `${subject} names service account UID ${quote(serviceAccountUID)}, which differs from the running service account (${quote(accountUid)})`,
    );
  }
  return retryUntilWebhooksAnswer(authorizer, () => signerProblem(attributes, pod, authorizer));
}

/** A signer that no volume of the pod names must be allowed by RBAC. */
function signerProblem(
  { user, namespace, object }: AdmissionAttributes,
  pod: Pod,
  authorizer: Authorizer,
): string | undefined {
  const { signerName = '', serviceAccountName: name, podName } = (object as PodCertificateRequest).spec;
  const sources = (pod.spec?.volumes ?? []).flatMap(({ projected }) => projected?.sources ?? []);
  if (sources.some(({ podCertificate }) => podCertificate?.signerName === signerName)) {
    return undefined;
  }
  const target = {
    group: 'certificates.k8s.io',
    version: 'v1',
    resource: signerName.replaceAll('/', ':'),
    namespace,
    name,
  };
  return authorizer.authorize(forResource(user, 'request-serviceaccounts-podcertificate-signer', target)).kind ===
    'allow'
    ? undefined
    : `pod ${quote(`${namespace}/${podName}`)} does not mount a podCertificate projected volume for signer ${quote(signerName)}`;
}

function readNamed<T extends ApiObject>(
  reader: ObjectReader,
  resource: Resource<T>,
  what: string,
  namespace: string,
  name: string,
) {
  const found = reader.read(resource, namespace, name);
  if (found === undefined) {
    const key = quote(namespace === '' ? name : `${namespace}/${name}`);
    const { message } = notFound({ group: '', resource: resource.kind.toLowerCase() }, name);
    throw genericError(`while retrieving ${what} ${key} named in the PodCertificateRequest: ${message}`);
  }
  return found;
}
