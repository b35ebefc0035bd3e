export { detachedSignature, isDetachedSignature } from './detached-signature.ts';
export { endsAtMs, examine, type Pair, RENEW_BEFORE_END_MS, type Verdict } from './examine.ts';
export { readPair, writeWhole } from './files.ts';
export { type KubeconfigOptions, renderKubeconfig } from './kubeconfig.ts';
export { type Listed, listTree, renew } from './renew.ts';
export { advanceRotation, beginRotation, type RotationPhase, rotationPhases } from './rotation.ts';
export { signToken, tokenAlgorithm, tokenKeyId } from './signed-token.ts';
export { ensureTree, type Made } from './tree.ts';
export {
  type ApiserverNames,
  type AuthorityName,
  authorities,
  type CertificateWish,
  clientIdentities,
  controlPlaneWishes,
  type NodeNames,
  nodeClientName,
  nodeServingName,
  nodeWishes,
  type StoreNames,
  storeWishes,
} from './wish.ts';
