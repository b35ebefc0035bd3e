import { resources } from '@wherry/api';
import type { Variables } from '@wherry/cel';
import { retryUntilWebhooksAnswer } from '../../../auth/authorizer.ts';
import type { UniversalPlugin } from '../../chain.ts';
import { namespaceVariable, parameterVariable, RequestVariables } from '../../matching/expression-variables.ts';
import { subjectOf } from '../../matching/versioned-object.ts';
import { PolicyCatalog } from '../catalog.ts';
import type { PolicyDependencies } from '../dependencies.ts';
import type { PolicyMetrics } from '../metrics.ts';
import { type Invocation, type MatchedPolicies, PolicySelection } from '../selection.ts';
import { compileValidating, type ValidatingPolicy } from './compiled.ts';
import { PolicyDecisions } from './decisions.ts';
import { evaluatePolicy } from './validator.ts';

/** Validates requests by the CEL expressions of ValidatingAdmissionPolicies. */
export function validatingAdmissionPolicy(dependencies: PolicyDependencies, metrics: PolicyMetrics): UniversalPlugin {
  const { reader, parameters, authorizer, conditions, clock } = dependencies;
  const catalog = new PolicyCatalog(
    reader,
    {
      policies: resources.validatingadmissionpolicies,
      bindings: resources.validatingadmissionpolicybindings,
      compile: compileValidating,
    },
    dependencies.logger,
  );
  const selection = new PolicySelection(catalog, parameters, reader);

  /** @throws StatusError for the first denial */
  async function validateRequest(matches: MatchedPolicies<ValidatingPolicy>): Promise<void> {
    const { request } = matches;
    const { object, operation } = request.attributes;
    const subject = subjectOf(request, object);
    const found = await selection.find(matches.matched, subject);
    const namespace = namespaceVariable(found.length === 0 ? undefined : await selection.namespaceOf(request));
    const variables = new RequestVariables(subject, authorizer);
    const decisions = new PolicyDecisions(request, metrics);
    const invoke = ({ policy, binding, parameter }: Invocation<ValidatingPolicy>, base: Variables): void => {
      const startedMs = clock.monotonicMs();
      const withParams = policy.paramKind === undefined ? base : { ...base, ...parameterVariable(parameter) };
      const owner = { name: policy.name, kind: 'policy', type: 'validate', operation } as const;
      const match = conditions.evaluate(owner, policy.conditions, withParams);
      const result = evaluatePolicy(policy, match, { ...withParams, ...namespace });
      decisions.add(policy, binding, result, (clock.monotonicMs() - startedMs) / 1000);
    };
    for (const item of found) {
      if ('problem' in item) {
        decisions.misconfigured(item);
        continue;
      }
      await variables.in(item.target).then((base) => retryUntilWebhooksAnswer(authorizer, () => invoke(item, base)));
    }
    decisions.conclude();
  }

  return {
    name: 'ValidatingAdmissionPolicy',
    isUniversal: true,
    validate(attributes) {
      const matches = selection.match(attributes);
      return matches === undefined ? undefined : validateRequest(matches);
    },
  };
}
