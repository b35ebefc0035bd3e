// What the feature gates mean for the writes of built-in kinds.
import type { ApiObject } from '@wherry/api';
import { type Gated, gateOfResource, hasFeature } from '@wherry/formats';
import { GatedFields } from '@wherry/kinds';
import type { ServedKind } from '../resources/served-kind.ts';

const POLICY_GATE_WARNING =
  'the policy is not applied, and no API server will start with it until --feature-gates sets MutatingAdmissionPolicy';

export class GatedApi {
  readonly #gated: Gated;
  readonly #fields: GatedFields;
  /** By `group/resource`; undefined for a resource whose feature the server has. */
  readonly #warnings = new Map<string, string | undefined>();

  constructor({ gates }: Gated) {
    this.#gated = { gates };
    this.#fields = new GatedFields({ gates });
  }

  /** @param next in the version that is stored, as `old` is */
  withoutDisabledFields({ custom, storedKind }: ServedKind, next: ApiObject, old?: ApiObject): ApiObject {
    const stored = custom === undefined ? storedKind?.versions.get(storedKind.apiVersion) : undefined;
    return stored === undefined ? next : this.#fields.drop(stored.node, next, old);
  }

  /** Some resources of absent features are served, where upstream would answer 404. Their writers are told so. */
  warningsOfCreate({ custom, resource: { group, resource, kind } }: ServedKind): readonly string[] {
    if (custom !== undefined) {
      return [];
    }
    // A policy takes effect with its binding. There is no warning if the gate is set explicitly.
    if (kind === 'MutatingAdmissionPolicyBinding' && !this.#gated.gates?.has('MutatingAdmissionPolicy')) {
      return [POLICY_GATE_WARNING];
    }
    const key = `${group}/${resource}`;
    if (!this.#warnings.has(key)) {
      const gate = gateOfResource(key);
      const isLacking = gate !== undefined && !hasFeature('kube-apiserver', this.#gated, gate);
      const warning = `a ${kind} is stored, but nothing acts on it: Wherry lacks the feature ${gate}`;
      this.#warnings.set(key, isLacking ? warning : undefined);
    }
    const warning = this.#warnings.get(key);
    return warning === undefined ? [] : [warning];
  }
}
