import { type ApiObject, resources } from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { Look, RequestAttributes, UniversalPlugin } from '../chain.ts';
import { askedOf } from '../matching/admission-request.ts';
import { FirstLooks } from '../matching/reinvocation.ts';
import { WebhookConfigurations } from './configurations.ts';
import { MutatingRound } from './mutating-round.ts';
import type { WebhookSelection } from './selection.ts';
import type { WebhookCaller } from './webhook-caller.ts';

/** Webhooks that may change what is written, asked one after the other. */
export function mutatingAdmissionWebhook(
  reader: ObjectReader,
  selection: WebhookSelection,
  caller: WebhookCaller,
): UniversalPlugin {
  const configurations = new WebhookConfigurations(reader, resources.mutatingwebhookconfigurations);
  const firstLooks = new FirstLooks<ApiObject | undefined>();

  /** @returns undefined when no webhook is concerned */
  function ask(attributes: RequestAttributes, object: ApiObject | undefined, look: Look) {
    const asked = configurations.isEmpty ? undefined : askedOf(attributes);
    const concerned = asked === undefined ? [] : configurations.concernedBy(asked);
    if (asked === undefined || concerned.length === 0) return undefined;
    return firstLooks.during(attributes, object, look, (reinvocation) =>
      new MutatingRound({ asked, look, reinvocation, selection, caller }).run(concerned, object),
    );
  }

  return {
    name: 'MutatingAdmissionWebhook',
    isUniversal: true,
    mayUpsetOthers: true,
    admit: (attributes, object, look) => ask(attributes, object, look)?.then((result) => result ?? object) ?? object,
    admitDeletion: (attributes) => ask(attributes, undefined, 'first')?.then(() => undefined),
  };
}
