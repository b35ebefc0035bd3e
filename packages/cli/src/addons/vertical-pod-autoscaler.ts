import { resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { deleteIfExists } from '@wherry/presets/addons';
import { type AddonContext, ensureAddon } from './manifests.ts';

/** Creates the autoscaler's CRDs and RBAC. CRDs that were installed from upstream's manifests are kept. */
export function ensureVerticalPodAutoscaler(context: AddonContext, client: ApiClient): Promise<void> {
  return ensureAddon(context, client, 'vertical-pod-autoscaler');
}

/** Unregisters the webhook of a disabled autoscaler. Its objects and checkpoints stay, for when it is enabled again. */
export async function removeAutoscalerWebhook(client: ApiClient, signal: AbortSignal): Promise<void> {
  await deleteIfExists(client, resources.mutatingwebhookconfigurations, 'vpa-webhook-config', signal);
}
