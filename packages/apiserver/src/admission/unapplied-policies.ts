// Stored policies and webhooks that this server's flags leave without effect.
//
// Upstream ignores them in silence. This server ignores them with a warning if a flag asks for that. But a gate that
// is off only by default is nobody's decision: a restore or an upgrade can bring policies that were applied before.
import { type ApiObject, quote, type Resource, resources } from '@wherry/api';
import { type Gated, isGateOn } from '@wherry/formats';
import type { ObjectReader } from '../cache/object-reader.ts';

/** How many objects a message names. */
const NAMES_MAX = 5;
const GATE = 'MutatingAdmissionPolicy';

export interface PolicySwitches extends Gated {
  /** --disable-admission-plugins */
  readonly disabledPlugins: readonly string[];
}

export interface UnappliedPolicies {
  /** The flag that has switched them off. Undefined if none has, and then the server must not run. */
  readonly switchedOffBy: string | undefined;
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
    const isOff = switchedOffBy !== undefined || (plugin === GATE && !isGateOn(switches, GATE));
    const names = isOff ? stored() : [];
    if (names.length === 0) {
      return [];
    }
    const subject = `the stored ${kind} ${listed(names)}`;
    const message = switchedOffBy === undefined ? refusal(subject) : `${subject} is not applied`;
    return [{ switchedOffBy, message }];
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

function refusal(subject: string): string {
  return (
    `${subject} would not be applied, because its feature gate is off by default. ` +
    `To apply it, give the API server --feature-gates=${GATE}=true --runtime-config=admissionregistration.k8s.io/v1beta1=true. ` +
    `To run without it, give --feature-gates=${GATE}=false. "wherry up" takes each flag as --kube-apiserver-arg name=value`
  );
}
