import { type ApiObject, forbidden, StatusError } from '@wherry/api';
import type { Variables } from '@wherry/cel';
import { calledName, type Look } from '../../chain.ts';
import type { Asked } from '../../matching/admission-request.ts';
import { namespaceVariable, parameterVariable, RequestVariables } from '../../matching/expression-variables.ts';
import type { Reinvocation } from '../../matching/reinvocation.ts';
import { Shown, shownOld } from '../../matching/versioned-object.ts';
import type { PolicyParts } from '../dependencies.ts';
import type { Hearing, Invocation, Mistake, PolicySelection } from '../selection.ts';
import { MutationFailure, mutated } from './apply-mutation.ts';
import type { CompiledMutation, MutatingPolicy } from './compiled.ts';
import type { MutationMetrics } from './metrics.ts';

export interface MutationRoundOptions {
  readonly parts: PolicyParts;
  readonly selection: Pick<PolicySelection<object, MutatingPolicy>, 'find' | 'namespaceOf'>;
  readonly metrics: MutationMetrics;
  readonly look: Look;
  readonly reinvocation: Reinvocation;
}

/** The object as it is now, and what is made of it. */
interface State {
  readonly object: ApiObject;
  readonly shown: Shown;
  readonly request: RequestVariables;
}

type About = Pick<Mistake<MutatingPolicy>, 'policy' | 'binding'>;

/** One passage of an object from policy to policy: each sees what those before it have made of it. */
export class MutationRound {
  readonly #options: MutationRoundOptions;
  readonly #asked: Asked;
  readonly #old: Shown;
  #now: State;
  #namespace: Variables = {};
  readonly #refusals: { readonly message: string; readonly reason: string }[] = [];

  constructor(options: MutationRoundOptions, asked: Asked, object: ApiObject) {
    this.#options = options;
    this.#asked = asked;
    this.#old = shownOld(asked);
    this.#now = this.#stateOf(object);
  }

  /** @returns the object to go on with: the same one if nobody changed it. @throws StatusError */
  async run(hearing: Hearing<MutatingPolicy>): Promise<ApiObject> {
    const { selection } = this.#options;
    const found = await selection.find(hearing, this.#now.object, this.#now.shown, this.#old);
    if (found.length > 0) this.#namespace = namespaceVariable(await selection.namespaceOf(this.#asked));
    for (const one of found) if ('mistake' in one) this.#refuse(one, one.mistake, 'Forbidden');
    for (const one of found) if ('telling' in one) await this.#invoke(one);
    this.#conclude();
    return this.#now.object;
  }

  async #invoke(invocation: Invocation<MutatingPolicy>): Promise<void> {
    const { parts, look, reinvocation } = this.#options;
    const { policy, binding, parameter } = invocation;
    const { operation } = this.#asked.attributes;
    const owner = { name: policy.name, kind: 'policy', type: 'admit', operation } as const;
    const match = parts.conditions.ask(owner, policy.conditions, await this.#variables(invocation));
    if ('failure' in match) this.#refuse(invocation, match.failure);
    if ('failure' in match || !match.matches) return;
    const { namespace = '', name = '' } = parameter?.metadata ?? {};
    const id = [policy.name, binding.name, namespace, name].join('/');
    if (look === 'second' && !reinvocation.isDue(id)) return;
    const before = this.#now.object;
    for (const mutation of policy.mutations) await this.#mutate(invocation, mutation);
    reinvocation.asked(id, this.#now.object !== before, policy.isReinvoked);
  }

  async #mutate(invocation: Invocation<MutatingPolicy>, mutation: CompiledMutation): Promise<void> {
    const { parts, metrics } = this.#options;
    const { policy, binding, telling } = invocation;
    const startedMs = parts.clock.monotonicMs();
    let isError = true;
    try {
      const variables = { ...(await this.#variables(invocation)), ...this.#namespace };
      const text = await this.#now.shown.text(telling);
      const seen = { asked: this.#asked, telling, object: this.#now.object, text };
      const next = await mutated(policy, mutation, variables, seen);
      isError = false;
      if (next !== this.#now.object) this.#now = this.#stateOf(next);
    } catch (error) {
      if (!(error instanceof MutationFailure)) throw error;
      this.#refuse(invocation, error.message);
    } finally {
      metrics.mutated(policy.name, binding.name, (parts.clock.monotonicMs() - startedMs) / 1000, isError);
    }
  }

  #stateOf(object: ApiObject): State {
    const shown = new Shown(this.#asked, object);
    const request = new RequestVariables(this.#asked, shown, this.#old, this.#options.parts.authorizer);
    return { object, shown, request };
  }

  async #variables({ policy, telling, parameter }: Invocation<MutatingPolicy>): Promise<Variables> {
    const variables = await this.#now.request.in(telling);
    return policy.paramKind === undefined ? variables : { ...variables, ...parameterVariable(parameter) };
  }

  #refuse({ policy, binding }: About, why: string, reason = 'Invalid'): void {
    if (policy.mayFail) return;
    const who = binding === undefined ? `"${policy.name}"` : `'${policy.name}' with binding '${binding.name}'`;
    this.#refusals.push({ message: `policy ${who} denied request: ${why}`, reason });
  }

  /** The client is told the first refusal, and all as causes. @throws StatusError */
  #conclude(): void {
    const [first] = this.#refusals;
    if (first === undefined) return;
    const { attributes, asPut } = this.#asked;
    const { status } = forbidden(asPut.served.resource, calledName(attributes), first.message);
    const causes = this.#refusals.map(({ message }) => ({ message }));
    throw new StatusError({ ...status, ...first, details: { ...status.details, causes } });
  }
}
