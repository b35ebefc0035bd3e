// Loaded only if ImagePolicyWebhook is enabled. Upstream: plugin/pkg/admission/imagepolicy.
import { forbidden, type Pod } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { type Decoded, decode } from '../../codecs/go-struct.ts';
import { AnswerCache } from '../../webhook-client/answer-cache.ts';
import { Endpoint } from '../../webhook-client/endpoint.ts';
import { type AdmissionAttributes, displayName, type PluginHooks } from '../chain.ts';

const AUDIT_PREFIX = 'imagepolicywebhook.image-policy.k8s.io/';
const configurationShape = {
  imagePolicy: {
    kubeConfigFile: 'string',
    allowTTL: 'number',
    denyTTL: 'number',
    retryBackoff: 'number',
    defaultAllow: 'boolean',
  },
} as const;
const reviewShape = { status: { allowed: 'boolean', reason: 'string', auditAnnotations: { '*': 'string' } } } as const;

type Verdict = Decoded<typeof reviewShape.status>;

/**
 * Asks a webhook about the images of each pod.
 * @throws Error for an invalid configuration
 */
export function imagePolicyWebhook(configuration: unknown, clock: Clock): PluginHooks {
  if (configuration === undefined) throw new Error('no config specified');
  const { imagePolicy = {} } = decode(configuration, configurationShape, 'skip');
  const { kubeConfigFile = '', allowTTL, denyTTL, retryBackoff, defaultAllow } = imagePolicy;
  const endpoint = Endpoint.ofKubeconfig(kubeConfigFile, clock);
  const cache = new AnswerCache<Verdict>(clock);
  const ttlMsOf = ({ allowed }: Verdict): number => 1000 * (allowed ? allowTTL || 300 : denyTTL || 30);
  const ask = async (review: string): Promise<Verdict> => {
    const answer = await endpoint.post(review, { backoffMs: Math.max(0, retryBackoff || 500) });
    return decode(answer, reviewShape, 'skip').status ?? {};
  };
  return {
    resources: ['/pods'],
    async validate(attributes) {
      const { operation, subresource, storedKind, context } = attributes;
      if (operation === 'DELETE' || !['', 'ephemeralcontainers'].includes(subresource)) return;
      const refusal = (reason: string): Error => forbidden(storedKind, displayName(attributes), reason);
      const review = reviewOf(attributes);
      let verdict: Verdict;
      try {
        verdict = await cache.get(review, () => ask(review), ttlMsOf);
      } catch (error) {
        if (!defaultAllow) throw refusal(messageOf(error));
        verdict = { allowed: true, auditAnnotations: { 'failed-open': 'true' } };
      }
      for (const [key, value] of Object.entries(verdict.auditAnnotations ?? {}))
        context?.audit?.annotate(AUDIT_PREFIX + key, value);
      if (verdict.allowed) return;
      if (verdict.reason) throw refusal(`image policy webhook backend denied one or more images: ${verdict.reason}`);
      throw refusal('one or more images rejected by webhook backend');
    },
  };
}

function reviewOf({ object = {}, subresource, namespace }: AdmissionAttributes): string {
  const { metadata, spec }: Pod = object;
  const containers =
    subresource === '' ? [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])] : spec?.ephemeralContainers;
  const annotations = Object.entries(metadata?.annotations ?? {}).filter(([key]) =>
    key.includes('.image-policy.k8s.io/'),
  );
  return JSON.stringify({
    kind: 'ImageReview',
    apiVersion: 'imagepolicy.k8s.io/v1alpha1',
    metadata: {},
    spec: {
      containers: containers?.map(({ image }) => ({ image })),
      ...(annotations.length > 0 && { annotations: Object.fromEntries(annotations) }),
      namespace,
    },
    status: { allowed: false },
  });
}
