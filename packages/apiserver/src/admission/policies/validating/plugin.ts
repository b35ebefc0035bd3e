import { resources } from '@wherry/api';
import type { Variables } from '@wherry/cel';
import type { UniversalPlugin } from '../../chain.ts';
import { namespaceVariable, parameterVariable, RequestVariables } from '../../matching/expression-variables.ts';
import { Shown, shownOld } from '../../matching/versioned-object.ts';
import { PolicyCatalog } from '../catalog.ts';
import type { PolicyParts } from '../dependencies.ts';
import { type Hearing, type Invocation, PolicySelection } from '../selection.ts';
import { compileValidating, type ValidatingPolicy } from './compiled.ts';
import { Findings } from './decisions.ts';
import type { PolicyMetrics } from './metrics.ts';
import { judge } from './validator.ts';

/** Validating admission policies: rules of the cluster's administrators, written as expressions. */
export function validatingAdmissionPolicy(parts: PolicyParts, metrics: PolicyMetrics): UniversalPlugin {
  const { reader, parameters, authorizer, conditions, clock } = parts;
  const catalog = new PolicyCatalog(reader, {
    policies: resources.validatingadmissionpolicies,
    bindings: resources.validatingadmissionpolicybindings,
    compile: compileValidating,
  });
  const selection = new PolicySelection(catalog, parameters, reader);

  /** @throws StatusError with the first objection */
  async function hear(hearing: Hearing<ValidatingPolicy>): Promise<void> {
    const { asked } = hearing;
    const { object, operation } = asked.attributes;
    const next = new Shown(asked, object);
    const old = shownOld(asked);
    const found = await selection.find(hearing, object, next, old);
    const namespace = namespaceVariable(found.length === 0 ? undefined : await selection.namespaceOf(asked));
    const variables = new RequestVariables(asked, next, old, authorizer);
    const findings = new Findings(asked, metrics);
    const consult = ({ policy, binding, parameter }: Invocation<ValidatingPolicy>, request: Variables): void => {
      const startedMs = clock.monotonicMs();
      const known = policy.paramKind === undefined ? request : { ...request, ...parameterVariable(parameter) };
      const owner = { name: policy.name, kind: 'policy', type: 'validate', operation } as const;
      const match = conditions.ask(owner, policy.conditions, known);
      const judgement = judge(policy, match, { ...known, ...namespace });
      findings.add(policy, binding, judgement, (clock.monotonicMs() - startedMs) / 1000);
    };
    for (const one of found) {
      if ('mistake' in one) findings.misconfigured(one);
      else consult(one, await variables.in(one.telling));
    }
    findings.conclude();
  }

  return {
    name: 'ValidatingAdmissionPolicy',
    isUniversal: true,
    validate(attributes) {
      const hearing = selection.hearing(attributes);
      return hearing === undefined ? undefined : hear(hearing);
    },
  };
}
