import { type ApiObject, resources } from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { RequestAttributes, Round, UniversalPlugin } from '../chain.ts';
import { FirstRounds } from '../matching/reinvocation.ts';
import { WebhookConfigurations } from './configurations.ts';
import { mutatingRound } from './mutating-round.ts';
import type { WebhookSelection } from './selection.ts';
import type { WebhookCaller } from './webhook-caller.ts';

/** Calls the mutating webhooks one after the other. */
export function mutatingAdmissionWebhook(
  reader: ObjectReader,
  selection: WebhookSelection,
  caller: WebhookCaller,
): UniversalPlugin {
  const configurations = new WebhookConfigurations(reader, resources.mutatingwebhookconfigurations);
  const firstRounds = new FirstRounds<ApiObject | undefined>();

  /** @returns undefined when no webhook matches */
  function dispatch(attributes: RequestAttributes, object: ApiObject | undefined, round: Round) {
    const matches = configurations.match(attributes);
    if (matches === undefined) {
      return undefined;
    }
    return firstRounds.during(attributes, object, round, (reinvocation) =>
      mutatingRound({ round, reinvocation, selection, caller }, matches, object),
    );
  }

  return {
    name: 'MutatingAdmissionWebhook',
    isUniversal: true,
    triggersReinvocation: true,
    admit: (attributes, object, round) =>
      dispatch(attributes, object, round)?.then((result) => result ?? object) ?? object,
    admitDeletion: (attributes) => dispatch(attributes, undefined, 'first')?.then(() => undefined),
  };
}
