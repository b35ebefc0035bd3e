// Upstream: plugin/pkg/admission/nodedeclaredfeatures/admission.go.
import { featuresForUpdate, forbidden, type Pod, resources, undeclaredFeatures } from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { type AdmissionPlugin, displayName } from '../chain.ts';

/** Refuses an update of a bound pod that needs a feature which the pod's node does not declare. */
export function nodeDeclaredFeatureValidator(reader: ObjectReader): AdmissionPlugin {
  return {
    name: 'NodeDeclaredFeatureValidator',
    resources: ['/pods'],
    async validate(attributes) {
      const { operation, subresource } = attributes;
      if (operation !== 'UPDATE' || (subresource && subresource !== 'resize')) {
        return;
      }
      const { spec } = attributes.object as Pod;
      const required = featuresForUpdate((attributes.old as Pod | undefined)?.spec, spec);
      const nodeName = spec?.nodeName;
      if (!nodeName || required.length === 0) {
        return;
      }

      const deny = (text: string) => forbidden(resources.pods, displayName(attributes), text);
      const node = await reader.readFresh(resources.nodes, '', nodeName);
      if (node === undefined) {
        throw deny(`node "${nodeName}" not found`);
      }
      const missing = undeclaredFeatures(node, required).join(', ');
      if (missing !== '') {
        throw deny(`pod update requires features ${missing} which are not available on node "${nodeName}"`);
      }
    },
  };
}
