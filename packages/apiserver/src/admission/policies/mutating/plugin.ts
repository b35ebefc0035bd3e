import { type ApiObject, resources } from '@wherry/api';
import type { UniversalPlugin } from '../../chain.ts';
import { FirstRounds } from '../../matching/reinvocation.ts';
import { PolicyCatalog } from '../catalog.ts';
import type { PolicyDependencies } from '../dependencies.ts';
import type { PolicyMetrics } from '../metrics.ts';
import { PolicySelection } from '../selection.ts';
import { compileMutating } from './compiled.ts';
import { MutationRound } from './mutation-round.ts';

/** Mutates objects by the CEL expressions of MutatingAdmissionPolicies. */
export function mutatingAdmissionPolicy(dependencies: PolicyDependencies, metrics: PolicyMetrics): UniversalPlugin {
  const catalog = new PolicyCatalog(
    dependencies.reader,
    {
      policies: resources.mutatingadmissionpolicies,
      bindings: resources.mutatingadmissionpolicybindings,
      compile: compileMutating,
    },
    dependencies.logger,
  );
  const selection = new PolicySelection(catalog, dependencies.parameters, dependencies.reader);
  const firstRounds = new FirstRounds<ApiObject>();
  return {
    name: 'MutatingAdmissionPolicy',
    isUniversal: true,
    triggersReinvocation: true,
    admit(attributes, object, round) {
      const matches = selection.match(attributes);
      if (matches === undefined) {
        return object;
      }
      return firstRounds.during(attributes, object, round, (reinvocation) =>
        new MutationRound({ dependencies, selection, metrics, round, reinvocation }, matches.request, object).run(
          matches,
        ),
      );
    },
  };
}
