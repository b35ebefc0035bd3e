// Upstream: plugin/pkg/admission/certificates.
import {
  type CertificateSigningRequest,
  type ClusterTrustBundle,
  forbidden,
  forbiddenField,
  invalid,
  type PodCertificateRequest,
  quote,
  resources,
  type StatusError,
} from '@wherry/api';
import { messageOf, parseRequest } from '@wherry/formats';
import { schemaOf } from '@wherry/kinds';
import { type Authorizer, forResource, retryUntilWebhooksAnswer } from '../../auth/authorizer.ts';
import { type AdmissionAttributes, type AdmissionPlugin, isCreate, objectName } from '../chain.ts';
import { changesOnlyGcFields } from './gc-fields.ts';

const conditionsSchema = schemaOf(resources.certificatesigningrequests).field('status').field('conditions');
const podStatusSchema = schemaOf(resources.podcertificaterequests).field('status');

const GROUP = 'certificates.k8s.io';
const CLIENT_SIGNER = 'kubernetes.io/kube-apiserver-client';
const requests = [`${GROUP}/certificatesigningrequests`];

/** Approving or denying a CertificateSigningRequest needs the `approve` permission on its signer. */
export function certificateApproval(authorizer: Authorizer): AdmissionPlugin {
  return waitingForWebhooks(authorizer, {
    name: 'CertificateApproval',
    resources: requests,
    validate(attributes) {
      const { operation, subresource, old } = attributes;
      if (operation !== 'UPDATE' || subresource !== 'approval') {
        return;
      }
      // Taken from the old object, so that the same update cannot change the signer.
      const signer = (old as CertificateSigningRequest).spec.signerName;
      if (!isAuthorizedForSigner(attributes, 'approve', signer, authorizer)) {
        throw deny(attributes, `user not permitted to approve requests with signerName ${quote(signer)}`);
      }
    },
  });
}

/** Signing a CertificateSigningRequest needs the `sign` permission on its signer. */
export function certificateSigning(authorizer: Authorizer): AdmissionPlugin {
  return waitingForWebhooks(authorizer, {
    name: 'CertificateSigning',
    resources: requests,
    validate(attributes) {
      const { operation, subresource } = attributes;
      if (operation !== 'UPDATE' || subresource !== 'status') {
        return;
      }
      const next = attributes.object as CertificateSigningRequest;
      const old = attributes.old as CertificateSigningRequest;
      const signer = old.spec.signerName;
      const isUnchanged =
        next.status?.certificate === old.status?.certificate &&
        conditionsSchema.equal(next.status?.conditions ?? [], old.status?.conditions ?? []);
      if (!isUnchanged && !isAuthorizedForSigner(attributes, 'sign', signer, authorizer)) {
        throw deny(attributes, `user not permitted to sign requests with signerName ${quote(signer)}`);
      }
    },
  });
}

/**
 * Answering a PodCertificateRequest needs the `sign` permission on its signer.
 * Upstream: pkg/registry/certificates/podcertificaterequest/strategy.go.
 */
export function podCertificateSigning(authorizer: Authorizer): AdmissionPlugin {
  return waitingForWebhooks(authorizer, {
    name: 'PodCertificateSigning',
    resources: [`${GROUP}/podcertificaterequests`],
    validate(attributes) {
      if (attributes.subresource !== 'status') {
        return;
      }
      const next = attributes.object as PodCertificateRequest;
      const old = attributes.old as PodCertificateRequest;
      const signer = old.spec.signerName;
      const isUnchanged = podStatusSchema.equal(next.status ?? {}, old.status ?? {});
      if (!isUnchanged && !isAuthorizedForSigner(attributes, 'sign', signer, authorizer)) {
        const text = `User ${quote(attributes.user.name)} is not permitted to "sign" for signer ${quote(signer)}`;
        throw invalid(attributes.storedKind, attributes.name, [forbiddenField('spec.signerName', text)]);
      }
    },
  });
}

/** Rejects requests for a client certificate in system:masters. */
export const certificateSubjectRestriction: AdmissionPlugin = {
  name: 'CertificateSubjectRestriction',
  resources: requests,
  validate(attributes) {
    const { spec } = (attributes.object ?? {}) as CertificateSigningRequest;
    if (!isCreate(attributes) || spec.signerName !== CLIENT_SIGNER) {
      return;
    }
    if (organizationsOf(attributes, spec.request).includes('system:masters')) {
      throw deny(attributes, `use of ${CLIENT_SIGNER} signer with system:masters group is not allowed`);
    }
  },
};

function organizationsOf(attributes: AdmissionAttributes, request: string): readonly string[] {
  try {
    return parseRequest(atob(request)).subject.organizations;
  } catch (error) {
    throw deny(attributes, `failed to parse CSR: ${messageOf(error)}`);
  }
}

/** Writing a ClusterTrustBundle for a signer needs the `attest` permission on that signer. */
export function clusterTrustBundleAttest(authorizer: Authorizer): AdmissionPlugin {
  return waitingForWebhooks(authorizer, {
    name: 'ClusterTrustBundleAttest',
    resources: [`${GROUP}/clustertrustbundles`],
    validate(attributes) {
      if (attributes.operation === 'DELETE') {
        return;
      }
      const { spec } = attributes.object as ClusterTrustBundle;
      const old = attributes.old as ClusterTrustBundle | undefined;
      const signer = spec.signerName ?? '';
      if (old !== undefined && (old.spec.signerName ?? '') !== signer) {
        throw deny(attributes, 'changing signerName is forbidden');
      }
      const isGcUpdate = changesOnlyGcFields(attributes);
      if (signer !== '' && !isGcUpdate && !isAuthorizedForSigner(attributes, 'attest', signer, authorizer)) {
        throw deny(attributes, `user not permitted to attest for signerName ${quote(signer)}`);
      }
    },
  });
}

/** Lets the plugin wait for authorization webhooks. */
function waitingForWebhooks(authorizer: Authorizer, plugin: AdmissionPlugin): AdmissionPlugin {
  return {
    ...plugin,
    validate: (attributes) => retryUntilWebhooksAnswer(authorizer, () => plugin.validate?.(attributes)),
  };
}

/** A permission names one signer, or all of a domain as `example.com/*`. */
function isAuthorizedForSigner(
  attributes: AdmissionAttributes,
  verb: string,
  signer: string,
  authorizer: Authorizer,
): boolean {
  const domain = signer.split('/')[0] ?? '';
  return [signer, `${domain}/*`].some((name) => {
    const check = forResource(attributes.user, verb, { group: GROUP, resource: 'signers', name });
    return authorizer.authorize(check).kind === 'allow';
  });
}

function deny(attributes: AdmissionAttributes, text: string): StatusError {
  return forbidden(attributes.storedKind, objectName(attributes), text);
}
