// Upstream: k8s.io/apiserver/pkg/admission/plugin/policy/mutating/dispatcher.go.
import { type ApiObject, forbidden, StatusError } from '@wherry/api';
import type { Variables } from '@wherry/cel';
import { retryUntilWebhooksAnswer } from '../../../auth/authorizer.ts';
import { displayName, type Round } from '../../chain.ts';
import type { AdmissionRequest } from '../../matching/admission-request.ts';
import { namespaceVariable, parameterVariable, RequestVariables } from '../../matching/expression-variables.ts';
import type { Reinvocation } from '../../matching/reinvocation.ts';
import { type Subject, subjectOf } from '../../matching/versioned-object.ts';
import type { PolicyDependencies } from '../dependencies.ts';
import type { PolicyMetrics } from '../metrics.ts';
import type { Invocation, MatchedPolicies, Misconfiguration, PolicySelection } from '../selection.ts';
import { applyMutation, MutationFailure } from './apply-mutation.ts';
import type { CompiledMutation, MutatingPolicy } from './compiled.ts';

export interface MutationRoundOptions {
  readonly dependencies: PolicyDependencies;
  readonly selection: Pick<PolicySelection<object, MutatingPolicy>, 'find' | 'namespaceOf'>;
  readonly metrics: PolicyMetrics;
  readonly round: Round;
  readonly reinvocation: Reinvocation;
}

type PolicyAndBinding = Pick<Misconfiguration<MutatingPolicy>, 'policy' | 'binding'>;

/** One round of mutating policies; each sees the result of those before it. */
export class MutationRound {
  readonly #options: MutationRoundOptions;
  readonly #request: AdmissionRequest;
  #subject: Subject;
  #requestVariables: RequestVariables;
  #namespace: Variables = {};
  readonly #denials: { readonly message: string; readonly reason: string }[] = [];

  constructor(options: MutationRoundOptions, request: AdmissionRequest, object: ApiObject) {
    this.#options = options;
    this.#request = request;
    this.#subject = subjectOf(request, object);
    this.#requestVariables = new RequestVariables(this.#subject, options.dependencies.authorizer);
  }

  /**
   * @returns the mutated object, or the same one if nothing changed.
   * @throws StatusError
   */
  async run(matches: MatchedPolicies<MutatingPolicy>): Promise<ApiObject> {
    const { selection, reinvocation } = this.#options;
    const before = this.#subject.object;
    const found = await selection.find(matches.matched, this.#subject);
    if (found.length > 0) {
      this.#namespace = namespaceVariable(await selection.namespaceOf(this.#request));
    }
    for (const item of found) {
      if ('problem' in item) {
        this.#deny(item, item.problem, 'Forbidden');
      }
    }
    for (const item of found) {
      if ('target' in item) {
        await this.#invoke(item);
      }
    }
    this.#throwIfDenied();
    // Unlike a webhook, a policy is also reinvoked after its own change.
    if (this.#subject.object !== before) {
      reinvocation.changed();
    }
    return this.#subject.object as ApiObject;
  }

  async #invoke(invocation: Invocation<MutatingPolicy>): Promise<void> {
    const { dependencies, round, reinvocation } = this.#options;
    const { policy, binding, parameter } = invocation;
    const { operation } = this.#request.attributes;
    const owner = { name: policy.name, kind: 'policy', type: 'admit', operation } as const;
    const variables = await this.#variables(invocation);
    const match = await retryUntilWebhooksAnswer(dependencies.authorizer, () =>
      dependencies.conditions.evaluate(owner, policy.conditions, variables),
    );
    if ('failure' in match) {
      this.#deny(invocation, match.failure);
    }
    if ('failure' in match || !match.matches) {
      return;
    }
    const { namespace = '', name = '' } = parameter?.metadata ?? {};
    const id = [policy.name, binding.name, namespace, name].join('/');
    if (round === 'second' && !reinvocation.isDue(id)) {
      return;
    }
    const before = this.#subject.object;
    for (const mutation of policy.mutations) {
      await this.#mutate(invocation, mutation);
    }
    reinvocation.invoked(id, this.#subject.object !== before, policy.isReinvoked);
  }

  async #mutate(invocation: Invocation<MutatingPolicy>, mutation: CompiledMutation): Promise<void> {
    const { dependencies, metrics } = this.#options;
    const { policy, binding, target } = invocation;
    const startedMs = dependencies.clock.monotonicMs();
    let isError = true;
    try {
      const variables = { ...(await this.#variables(invocation)), ...this.#namespace };
      const next = await applyMutation(policy, mutation, variables, this.#subject, target, dependencies.authorizer);
      isError = false;
      if (next !== this.#subject.object) {
        this.#subject = subjectOf(this.#request, next, this.#subject.old);
        this.#requestVariables = new RequestVariables(this.#subject, dependencies.authorizer);
      }
    } catch (error) {
      if (!(error instanceof MutationFailure)) {
        throw error;
      }
      this.#deny(invocation, error.message);
    } finally {
      metrics.checked(policy.name, binding.name, (dependencies.clock.monotonicMs() - startedMs) / 1000, isError);
    }
  }

  async #variables({ policy, target, parameter }: Invocation<MutatingPolicy>): Promise<Variables> {
    const variables = await this.#requestVariables.in(target);
    return policy.paramKind === undefined ? variables : { ...variables, ...parameterVariable(parameter) };
  }

  #deny({ policy, binding }: PolicyAndBinding, detail: string, reason = 'Invalid'): void {
    if (policy.ignoresFailures) {
      return;
    }
    const subject = binding === undefined ? `"${policy.name}"` : `'${policy.name}' with binding '${binding.name}'`;
    this.#denials.push({ message: `policy ${subject} denied request: ${detail}`, reason });
  }

  /**
   * The first denial becomes the error message, and all become causes.
   * @throws StatusError
   */
  #throwIfDenied(): void {
    const [first] = this.#denials;
    if (first === undefined) {
      return;
    }
    const { attributes, original } = this.#request;
    const { status } = forbidden(original.served.resource, displayName(attributes), first.message);
    const causes = this.#denials.map(({ message }) => ({ message }));
    throw new StatusError({ ...status, ...first, details: { ...status.details, causes } });
  }
}
