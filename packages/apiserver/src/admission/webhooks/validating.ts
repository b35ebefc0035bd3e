// Upstream: k8s.io/apiserver/pkg/admission/plugin/webhook/validating/dispatcher.go.
import { resources } from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { UniversalPlugin } from '../chain.ts';
import { subjectOf } from '../matching/versioned-object.ts';
import { type MatchedWebhook, type MatchedWebhooks, WebhookConfigurations } from './configurations.ts';
import type { WebhookSelection } from './selection.ts';
import type { WebhookCaller } from './webhook-caller.ts';

/** Calls the validating webhooks in parallel. */
export function validatingAdmissionWebhook(
  reader: ObjectReader,
  selection: WebhookSelection,
  caller: WebhookCaller,
): UniversalPlugin {
  const configurations = new WebhookConfigurations(reader, resources.validatingwebhookconfigurations);
  return {
    name: 'ValidatingAdmissionWebhook',
    isUniversal: true,
    validate(attributes) {
      const matches = configurations.match(attributes);
      return matches && validate(matches, selection, caller);
    },
  };
}

/**
 * Waits for all calls, so that none is cancelled midway, and throws the first error.
 * @throws StatusError
 */
async function validate(
  { request, matched }: MatchedWebhooks,
  selection: WebhookSelection,
  caller: WebhookCaller,
): Promise<void> {
  const subject = subjectOf(request, request.attributes.object);
  const selected: MatchedWebhook[] = [];
  for (const match of matched) {
    if (await selection.shouldCall('validating', match, subject)) {
      selected.push(match);
    }
  }
  const errors: unknown[] = [];
  const callOne = async (match: MatchedWebhook, index: number): Promise<void> => {
    const texts = { object: await subject.next.text(match.target), old: await subject.old.text(match.target) };
    const call = { type: 'validating', matched: match, request, texts, auditKey: `round_0_index_${index}` } as const;
    await caller.call(call, () => undefined);
  };
  await Promise.all(
    selected.map((match, index) => callOne(match, index).catch((error: unknown) => errors.push(error))),
  );
  if (errors.length > 0) {
    throw errors[0];
  }
}
