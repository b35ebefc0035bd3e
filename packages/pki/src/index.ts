// The certificates, keys and kubeconfigs of a cluster.
//
// The problem. Every daemon proves who it is by a certificate. Certificates expire, addresses change, and files get
// lost.
//
// The idea. certificate-specs.ts lists what a cluster needs, with kubeadm's names. tree.ts issues what is missing or
// outdated, and leaves the rest alone.
//
// The invariant. A CA is replaced only when the user asks for that, because nothing that it has signed would be trusted
// afterwards.
//
// Upstream: cmd/kubeadm/app/phases/certs.

export {
  authorities,
  type CertificateSpec,
  clientIdentities,
  controlPlaneCertificates,
  nodeCertificates,
  nodeClientName,
  nodeServingName,
  storeCertificates,
} from './certificate-specs.ts';
export { endsAtMs, type Pair } from './check-certificate.ts';
export { detachedSignature, isDetachedSignature } from './detached-signature.ts';
export { readIfExists, readPair } from './files.ts';
export { renderKubeconfig, renderMergeableKubeconfig } from './kubeconfig.ts';
export { loopbackCertificates } from './loopback-certificates.ts';
export { type CertificateInfo, certificateNames, describeTree, listTree, renew } from './renew.ts';
export { advanceRotation, beginRotation, type RotationPhase, rotationPhases } from './rotation.ts';
export { serviceCertificate } from './service-certificate.ts';
export { signToken, tokenAlgorithm, tokenKeyId, tokenPublicKeys } from './signed-token.ts';
export { ensureTree, type IssuedCertificate } from './tree.ts';
