// What the feature gates mean for the writes of built-in kinds.
import type { ApiObject } from '@wherry/api';
import { type Gated, gateOfResource, gateTable } from '@wherry/formats';
import { GatedFields } from '@wherry/kinds';
import type { ServedKind } from '../resources/served-kind.ts';

export class GatedApi {
  readonly #gated: Gated;
  readonly #fields: GatedFields;
  /** The warnings by `group/resource`. A resource whose feature the server has maps to undefined. */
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

  /** The resources of some absent features are served. Their writers are told so, unless the gate was set on. */
  warningsOfCreate({ custom, resource: { group, resource, kind } }: ServedKind): readonly string[] {
    if (custom !== undefined) {
      return [];
    }
    const key = `${group}/${resource}`;
    if (!this.#warnings.has(key)) {
      const gate = gateOfResource(key);
      const isLacking =
        gate !== undefined && gateTable[gate].state === 'absent' && this.#gated.gates?.get(gate) !== true;
      const warning = `a ${kind} is stored, but nothing acts on it: Wherry lacks the feature ${gate}`;
      this.#warnings.set(key, isLacking ? warning : undefined);
    }
    const warning = this.#warnings.get(key);
    return warning === undefined ? [] : [warning];
  }
}
