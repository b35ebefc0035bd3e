import { resources } from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { UniversalPlugin } from '../chain.ts';
import { type Asked, askedOf } from '../matching/admission-request.ts';
import { Shown, shownOld } from '../matching/versioned-object.ts';
import { type Concerned, WebhookConfigurations } from './configurations.ts';
import type { WebhookSelection } from './selection.ts';
import type { WebhookCaller } from './webhook-caller.ts';

/** Webhooks that may refuse a request, asked all at once. */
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
      const asked = configurations.isEmpty ? undefined : askedOf(attributes);
      const concerned = asked === undefined ? [] : configurations.concernedBy(asked);
      return asked === undefined || concerned.length === 0 ? undefined : validate(asked, concerned, selection, caller);
    },
  };
}

/** Waits for all, so that none is cut off in the middle, and tells the refusal that came first. @throws StatusError */
async function validate(
  asked: Asked,
  concerned: readonly Concerned[],
  selection: WebhookSelection,
  caller: WebhookCaller,
): Promise<void> {
  const { object } = asked.attributes;
  const next = new Shown(asked, object);
  const old = shownOld(asked);
  const selected: Concerned[] = [];
  for (const one of concerned) {
    if (await selection.isWanted('validating', one, { asked, object, next, old })) selected.push(one);
  }
  const refusals: unknown[] = [];
  const ask = async (one: Concerned, index: number): Promise<void> => {
    const texts = { object: await next.text(one.telling), old: await old.text(one.telling) };
    const call = { type: 'validating', concerned: one, asked, texts, place: `round_0_index_${index}` } as const;
    await caller.ask(call, () => undefined);
  };
  await Promise.all(selected.map((one, index) => ask(one, index).catch((error: unknown) => refusals.push(error))));
  if (refusals.length > 0) throw refusals[0];
}
