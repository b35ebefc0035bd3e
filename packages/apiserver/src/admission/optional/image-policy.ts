// Loaded only if ImagePolicyWebhook is enabled. Upstream: plugin/pkg/admission/imagepolicy.

import { forbidden, type Pod } from '@wherry/api';
import type { CredentialsHost } from '@wherry/client';
import { type Decoded, decodeStruct, messageOf } from '@wherry/formats';
import { AnswerCache } from '../../webhook-client/answer-cache.ts';
import { Endpoint } from '../../webhook-client/endpoint.ts';
import { type AdmissionAttributes, displayName, type PluginHooks } from '../chain.ts';
import type { ImagePolicy } from '../configuration/image-policy.ts';

const AUDIT_PREFIX = 'imagepolicywebhook.image-policy.k8s.io/';
const reviewShape = { status: { allowed: 'boolean', reason: 'string', auditAnnotations: { '*': 'string' } } } as const;

type Verdict = Decoded<typeof reviewShape.status>;

/**
 * Asks a webhook about the images of each pod.
 * @throws Error without a policy, or for an unusable kubeconfig
 */
export function imagePolicyWebhook(policy: ImagePolicy | undefined, host: CredentialsHost): PluginHooks {
  const { clock } = host;
  if (policy === undefined) {
    throw new Error('no config specified');
  }
  const { place, kubeconfig, allowTtlMs, denyTtlMs, backoffMs, defaultAllow } = policy;
  const endpoint = Endpoint.ofKubeconfig(kubeconfig, host, `${place}: imagePolicy.kubeConfigFile`);
  const cache = new AnswerCache<Verdict>(clock);
  const ttlMsOf = ({ allowed }: Verdict): number => (allowed ? allowTtlMs : denyTtlMs);
  const ask = async (review: string): Promise<Verdict> => {
    const answer = await endpoint.post(review, { backoffMs });
    return decodeStruct(answer, reviewShape).status ?? {};
  };
  return {
    resources: ['/pods'],
    async validate(attributes) {
      const { operation, subresource, storedKind, context } = attributes;
      if (operation === 'DELETE' || !['', 'ephemeralcontainers'].includes(subresource)) {
        return;
      }
      const refusal = (reason: string): Error => forbidden(storedKind, displayName(attributes), reason);
      const review = reviewOf(attributes);
      let verdict: Verdict;
      try {
        verdict = await cache.get(review, () => ask(review), ttlMsOf);
      } catch (error) {
        if (!defaultAllow) {
          throw refusal(messageOf(error));
        }
        verdict = { allowed: true, auditAnnotations: { 'failed-open': 'true' } };
      }
      for (const [key, value] of Object.entries(verdict.auditAnnotations ?? {})) {
        context?.audit?.annotate(AUDIT_PREFIX + key, value);
      }
      if (verdict.allowed) {
        return;
      }
      if (verdict.reason) {
        throw refusal(`image policy webhook backend denied one or more images: ${verdict.reason}`);
      }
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
