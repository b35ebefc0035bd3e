import { type ApiObject, type MatchResources, type Namespace, resources } from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { RequestAttributes } from '../chain.ts';
import { type Asked, askedOf, type Telling } from '../matching/admission-request.ts';
import { tellingFor } from '../matching/match-policy.ts';
import { namespaceMatches, objectMatches } from '../matching/selectors.ts';
import type { Shown } from '../matching/versioned-object.ts';
import type { Binding, BoundPolicy, PolicyCatalog } from './catalog.ts';
import type { CompiledPolicy, PolicyObject } from './compiled-policy.ts';
import { ConfigurationError, type Parameters } from './parameters.ts';

/** A policy that is to be asked, with one of the parameters that a binding gives it. */
export interface Invocation<C extends CompiledPolicy> {
  readonly policy: C;
  readonly binding: Binding;
  readonly telling: Telling;
  readonly parameter: ApiObject | undefined;
}

/** One that cannot be asked: its failurePolicy decides what follows. */
export interface Mistake<C extends CompiledPolicy> {
  readonly policy: C;
  /** Undefined: it is the policy itself that is wrong. */
  readonly binding: Binding | undefined;
  readonly mistake: string;
}

interface Concerned<C extends CompiledPolicy> extends BoundPolicy<C> {
  readonly telling: Telling;
}

/** Policies whose rules name a request. */
export interface Hearing<C extends CompiledPolicy> {
  readonly asked: Asked;
  readonly concerned: readonly Concerned<C>[];
}

/** A policy that nobody can delete would be a trap. */
const POLICIES = /admissionpolic/;

/** Finds the policies of one kind that have a say in a request. */
export class PolicySelection<P extends PolicyObject, C extends CompiledPolicy> {
  readonly #catalog: PolicyCatalog<P, C>;
  readonly #parameters: Parameters;
  readonly #reader: ObjectReader;

  constructor(catalog: PolicyCatalog<P, C>, parameters: Parameters, reader: ObjectReader) {
    this.#catalog = catalog;
    this.#parameters = parameters;
    this.#reader = reader;
  }

  /** Undefined: no rule names the request. */
  hearing(attributes: RequestAttributes): Hearing<C> | undefined {
    const policies = this.#catalog.all();
    const asked = policies.length === 0 ? undefined : askedOf(attributes, POLICIES);
    if (asked === undefined) return undefined;
    const concerned = policies.flatMap((bound) => {
      const telling = concernsRequest(bound.policy.constraints, asked);
      return telling === undefined ? [] : [{ ...bound, telling }];
    });
    return concerned.length === 0 ? undefined : { asked, concerned };
  }

  /** In the order in which they are asked. */
  async find(
    { asked, concerned }: Hearing<C>,
    object: ApiObject | undefined,
    next: Shown,
    old: Shown,
  ): Promise<readonly (Invocation<C> | Mistake<C>)[]> {
    const isSelected = async ({ namespaces, objects }: C | Binding): Promise<boolean> =>
      objectMatches(objects, next, old) && (await namespaceMatches(namespaces, asked, object, this.#reader));
    const found: (Invocation<C> | Mistake<C>)[] = [];
    for (const { policy, bindings, telling } of concerned) {
      if (!(await isSelected(policy))) continue;
      await noting(found, { policy, binding: undefined }, async () => {
        const kind = this.#parameters.kindOf(policy.paramKind);
        for (const binding of bindings) {
          if (concernsRequest(binding.spec.matchResources, asked) === undefined || !(await isSelected(binding)))
            continue;
          await noting(found, { policy, binding }, async () => {
            for (const parameter of await this.#parameters.of(kind, binding.spec.paramRef, asked.namespace))
              found.push({ policy, binding, telling, parameter });
          });
        }
      });
    }
    return found;
  }

  /** Undefined for what is in none, and for namespaces themselves. */
  async namespaceOf({ namespace, from }: Asked): Promise<Namespace | undefined> {
    const isNamespace = from.info.group === '' && from.info.resource === 'namespaces';
    return namespace === '' || isNamespace ? undefined : this.#reader.readFresh(resources.namespaces, '', namespace);
  }
}

async function noting<C extends CompiledPolicy>(
  found: (Invocation<C> | Mistake<C>)[],
  about: Omit<Mistake<C>, 'mistake'>,
  look: () => Promise<void>,
): Promise<void> {
  try {
    await look();
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error;
    const what = about.binding === undefined ? 'policy' : 'binding';
    found.push({ ...about, mistake: `failed to configure ${what}: ${error.message}` });
  }
}

/** Without rules everything is meant; what is excluded is never meant. */
function concernsRequest(
  { resourceRules = [], excludeResourceRules = [], matchPolicy }: MatchResources = {},
  asked: Asked,
): Telling | undefined {
  if (excludeResourceRules.length > 0 && tellingFor(excludeResourceRules, matchPolicy, asked) !== undefined)
    return undefined;
  return resourceRules.length === 0 ? asked.asPut : tellingFor(resourceRules, matchPolicy, asked);
}
