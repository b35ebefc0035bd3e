// Stored policies and webhooks that this server's flags leave without effect.
//
// Upstream ignores them in silence, and this server with a warning.
import { type ApiObject, quote, type Resource, resources } from '@wherry/api';
import type { Gated } from '@wherry/formats';
import type { ObjectReader } from '../cache/object-reader.ts';

/** How many objects a message names. */
const NAMES_MAX = 5;
const GATE = 'MutatingAdmissionPolicy';

export interface PolicySwitches extends Gated {
  /** The value of --disable-admission-plugins. */
  readonly disabledPlugins: readonly string[];
}

export interface UnappliedPolicies {
  /** The flag that has switched them off. */
  readonly switchedOffBy: string;
  readonly message: string;
}

/** Reads the watch cache, which also has the objects of versions that are not served. */
export function findUnappliedPolicies(reader: ObjectReader, switches: PolicySwitches): readonly UnappliedPolicies[] {
  const namesOf = (resource: Resource<ApiObject>): readonly string[] =>
    [...reader.all(resource)].map(({ metadata }) => metadata.name);
  // A policy without a binding has no effect anyway.
  const bound = (policies: Resource<ApiObject>, bindings: Iterable<Binding>): readonly string[] => {
    const boundNames = new Set([...bindings].map(({ spec }) => spec?.policyName));
    return namesOf(policies).filter((name) => boundNames.has(name));
  };
  const plugins = [
    {
      plugin: GATE,
      kind: 'MutatingAdmissionPolicy',
      stored: () => bound(resources.mutatingadmissionpolicies, reader.all(resources.mutatingadmissionpolicybindings)),
    },
    {
      plugin: 'ValidatingAdmissionPolicy',
      kind: 'ValidatingAdmissionPolicy',
      stored: () =>
        bound(resources.validatingadmissionpolicies, reader.all(resources.validatingadmissionpolicybindings)),
    },
    {
      plugin: 'MutatingAdmissionWebhook',
      kind: 'MutatingWebhookConfiguration',
      stored: () => namesOf(resources.mutatingwebhookconfigurations),
    },
    {
      plugin: 'ValidatingAdmissionWebhook',
      kind: 'ValidatingWebhookConfiguration',
      stored: () => namesOf(resources.validatingwebhookconfigurations),
    },
  ];
  return plugins.flatMap(({ plugin, kind, stored }): readonly UnappliedPolicies[] => {
    const switchedOffBy = flagAgainst(plugin, switches);
    const names = switchedOffBy === undefined ? [] : stored();
    if (switchedOffBy === undefined || names.length === 0) {
      return [];
    }
    return [{ switchedOffBy, message: `the stored ${kind} ${listed(names)} is not applied` }];
  });
}

interface Binding {
  readonly spec?: { readonly policyName?: string };
}

function flagAgainst(plugin: string, { gates, disabledPlugins }: PolicySwitches): string | undefined {
  if (disabledPlugins.includes(plugin)) {
    return `--disable-admission-plugins=${plugin}`;
  }
  return plugin === GATE && gates?.get(GATE) === false ? `--feature-gates=${GATE}=false` : undefined;
}

function listed(names: readonly string[]): string {
  const shown = names.slice(0, NAMES_MAX).map(quote).join(', ');
  return names.length > NAMES_MAX ? `${shown} and ${names.length - NAMES_MAX} more` : shown;
}
