// The file of a `clusterTrustBundle` source. Upstream: pkg/kubelet/clustertrustbundle/clustertrustbundle_manager.go.
import { type ClusterTrustBundle, type ClusterTrustBundleProjection, labelSelectorMatches } from '@wherry/api';
import { decodePem, encodePem } from '@wherry/formats';
import { VolumeError } from './volume-payload.ts';

/**
 * Each certificate of the selected bundles, once. Upstream shuffles them, so no program may rely on their order.
 * @throws VolumeError if no bundle is selected and the source is not optional
 */
export function trustAnchors(source: ClusterTrustBundleProjection, bundles: readonly ClusterTrustBundle[]): string {
  const { name, signerName, labelSelector, optional } = source;
  // Without a selector, no bundle of the signer matches.
  const selected = bundles.filter(({ metadata, spec }) =>
    name === undefined
      ? spec.signerName === signerName && labelSelectorMatches(labelSelector, metadata?.labels)
      : metadata?.name === name,
  );
  if (selected.length === 0 && optional !== true) {
    throw new VolumeError(
      name === undefined
        ? 'combination of signerName and labelSelector matched zero ClusterTrustBundles'
        : `while getting ClusterTrustBundle: clustertrustbundle.certificates.k8s.io "${name}" not found`,
    );
  }
  const anchors = selected.flatMap(({ spec }) => certificatesOf(spec.trustBundle));
  return [...new Set(anchors)].sort().join('');
}

/** The PEM blocks of a text, without headers and without the text between them. */
export function certificatesOf(pem: string | undefined): readonly string[] {
  return decodePem(pem ?? '').map(({ bytes }) => encodePem('CERTIFICATE', bytes));
}
