// Plugins that are one condition each.
// Upstream: deny, antiaffinity, namespace/exists and network/denyserviceexternalips in plugin/pkg/admission.
import { forbidden, type Pod, resources, type Service } from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { type AdmissionAttributes, displayName, type PluginHooks } from '../chain.ts';

const HOSTNAME = 'kubernetes.io/hostname';

const refusal = (attributes: AdmissionAttributes, reason: string): Error =>
  forbidden(attributes.storedKind, displayName(attributes), reason);

export const alwaysDeny: PluginHooks = {
  validate(attributes) {
    throw refusal(attributes, 'admission control is denying all modifications');
  },
};

/** A Service may keep and drop the external IPs that it has. */
export const denyServiceExternalIps: PluginHooks = {
  resources: ['/services'],
  validate(attributes) {
    const addressesOf = (service: Service | undefined): readonly string[] => service?.spec?.externalIPs ?? [];
    const known = new Set(addressesOf(attributes.old));
    if (addressesOf(attributes.object).every((address) => known.has(address))) {
      return;
    }
    throw refusal(attributes, 'Use of external IPs is denied by admission control');
  },
};

export const limitAntiAffinityTopology: PluginHooks = {
  resources: ['/pods'],
  validate(attributes) {
    if (attributes.subresource !== '') {
      return;
    }
    const pod: Pod | undefined = attributes.object;
    const terms = pod?.spec?.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
    const wider = terms?.find(({ topologyKey }) => topologyKey !== HOSTNAME);
    if (wider === undefined) {
      return;
    }
    throw refusal(
      attributes,
      `affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey ${wider.topologyKey} but only key ${HOSTNAME} is allowed`,
    );
  },
};

export function namespaceExists(reader: ObjectReader): PluginHooks {
  return {
    async validate({ storedKind, namespace }) {
      if (storedKind.namespaced) {
        await reader.readExisting(resources.namespaces, '', namespace);
      }
    },
  };
}
