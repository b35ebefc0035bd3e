// Conversion of built-in kinds between API versions.
import {
  type ApiObject,
  type Event,
  type EventsV1Event,
  groupVersion,
  type HorizontalPodAutoscaler,
  type HorizontalPodAutoscalerV1,
  type PodCertificateRequestV1beta1,
  type Resource,
} from '@wherry/api';
import { omit } from '@wherry/formats';
import { autoscalerToV1, autoscalerToV2 } from './autoscaler.ts';
import { devicesToV1, devicesToV1beta1 } from './devices.ts';
import { eventToCoreV1, eventToEventsV1 } from './event.ts';
import { migrationToV1beta1 } from './migration.ts';

type Versioned = Pick<Resource, 'group' | 'version' | 'resource'>;
type Convert = (object: ApiObject) => ApiObject;

/** The conversion from one version to another; undefined if they are the same. */
export function converterBetween(from: Versioned, to: Versioned): Convert | undefined {
  if (from.group === to.group && from.version === to.version) {
    return undefined;
  }
  const apiVersion = groupVersion(to);
  // Versions without an entry have the same fields, and differ only in `apiVersion`.
  return (
    conversions[`${groupVersion(from)}/${from.resource}>${apiVersion}`] ?? ((object) => ({ ...object, apiVersion }))
  );
}

const conversions: Readonly<Record<string, Convert>> = {
  'autoscaling/v1/horizontalpodautoscalers>autoscaling/v2': (object) =>
    autoscalerToV2(object as HorizontalPodAutoscalerV1),
  'autoscaling/v2/horizontalpodautoscalers>autoscaling/v1': (object) =>
    autoscalerToV1(object as HorizontalPodAutoscaler),
  'v1/events>events.k8s.io/v1': (object) => eventToEventsV1(object as Event),
  'events.k8s.io/v1/events>v1': (object) => eventToCoreV1(object as EventsV1Event),
  'storagemigration.k8s.io/v1alpha1/storageversionmigrations>storagemigration.k8s.io/v1beta1': migrationToV1beta1,
  'certificates.k8s.io/v1beta1/podcertificaterequests>certificates.k8s.io/v1': (object) =>
    podRequestToV1(object as PodCertificateRequestV1beta1),
  ...deviceConversions(['resourceclaims', 'resourceclaimtemplates', 'resourceslices']),
};

/** v1 has the public key only within a PKCS #10 request. */
function podRequestToV1(request: PodCertificateRequestV1beta1): ApiObject {
  return {
    ...request,
    apiVersion: 'certificates.k8s.io/v1',
    spec: omit(request.spec, 'pkixPublicKey', 'proofOfPossession'),
  } as ApiObject;
}

function deviceConversions(resources: readonly string[]): Record<string, Convert> {
  return Object.fromEntries(
    resources.flatMap((resource) => [
      [`resource.k8s.io/v1beta1/${resource}>resource.k8s.io/v1`, devicesToV1],
      [`resource.k8s.io/v1/${resource}>resource.k8s.io/v1beta1`, devicesToV1beta1],
    ]),
  );
}
