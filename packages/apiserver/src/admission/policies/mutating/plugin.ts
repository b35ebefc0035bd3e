import { type ApiObject, resources } from '@wherry/api';
import type { UniversalPlugin } from '../../chain.ts';
import { FirstLooks } from '../../matching/reinvocation.ts';
import { PolicyCatalog } from '../catalog.ts';
import type { PolicyParts } from '../dependencies.ts';
import { PolicySelection } from '../selection.ts';
import { compileMutating } from './compiled.ts';
import type { MutationMetrics } from './metrics.ts';
import { MutationRound } from './mutation-round.ts';

/** Mutating admission policies: changes to what is written, made by expressions. */
export function mutatingAdmissionPolicy(parts: PolicyParts, metrics: MutationMetrics): UniversalPlugin {
  const catalog = new PolicyCatalog(parts.reader, {
    policies: resources.mutatingadmissionpolicies,
    bindings: resources.mutatingadmissionpolicybindings,
    compile: compileMutating,
  });
  const selection = new PolicySelection(catalog, parts.parameters, parts.reader);
  const firstLooks = new FirstLooks<ApiObject>();
  return {
    name: 'MutatingAdmissionPolicy',
    isUniversal: true,
    mayUpsetOthers: true,
    admit(attributes, object, look) {
      const hearing = selection.hearing(attributes);
      if (hearing === undefined) return object;
      return firstLooks.during(attributes, object, look, (reinvocation) =>
        new MutationRound({ parts, selection, metrics, look, reinvocation }, hearing.asked, object).run(hearing),
      );
    },
  };
}
