import { isNotFound, type MutatingWebhookConfiguration, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { GROUP } from './api/types.ts';

export interface WebhookEndpoint {
  readonly url: string;
  /** The CA that signed the serving certificate, as PEM. */
  readonly authority: string;
  readonly timeoutSeconds: number;
}

/**
 * Creates or updates the MutatingWebhookConfiguration. With failurePolicy Ignore, pods are admitted if the webhook is
 * down.
 */
export async function register(client: ApiClient, endpoint: WebhookEndpoint, signal: AbortSignal): Promise<void> {
  const name = 'vpa-webhook-config';
  const webhooks: MutatingWebhookConfiguration['webhooks'] = [
    {
      name: 'vpa.k8s.io',
      clientConfig: { url: endpoint.url, caBundle: Buffer.from(endpoint.authority).toString('base64') },
      rules: [
        { operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] },
        {
          operations: ['CREATE', 'UPDATE'],
          apiGroups: [GROUP],
          apiVersions: ['*'],
          resources: ['verticalpodautoscalers'],
        },
      ],
      failurePolicy: 'Ignore',
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
      timeoutSeconds: endpoint.timeoutSeconds,
    },
  ];
  try {
    await client.patch(resources.mutatingwebhookconfigurations, name, { webhooks }, { signal });
  } catch (error) {
    if (!isNotFound(error)) {
      throw error;
    }
    await client.create(resources.mutatingwebhookconfigurations, { metadata: { name }, webhooks }, { signal });
  }
}
