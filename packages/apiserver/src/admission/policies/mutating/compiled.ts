import type { MutatingAdmissionPolicy, Mutation } from '@wherry/api';
import { APPLY_CONFIGURATION, admissionEnvironment, type Expression, JSON_PATCHES } from '@wherry/cel';
import { type CompiledPolicy, compile, compilePolicy } from '../compiled-policy.ts';

export interface CompiledMutation extends Expression {
  readonly type: 'ApplyConfiguration' | 'JSONPatch';
}

export interface MutatingPolicy extends CompiledPolicy {
  readonly mutations: readonly CompiledMutation[];
  /** reinvocationPolicy is IfNeeded. */
  readonly isReinvoked: boolean;
}

export function compileMutating(object: MutatingAdmissionPolicy): MutatingPolicy {
  const { policy, environmentOptions } = compilePolicy(object, { isMutation: true });
  const environment = admissionEnvironment({ ...environmentOptions, authorizer: true });
  const { mutations = [], reinvocationPolicy } = object.spec ?? {};
  const compiled = ({ patchType, applyConfiguration, jsonPatch }: Mutation): CompiledMutation =>
    patchType === 'JSONPatch'
      ? { type: patchType, ...compile(environment, jsonPatch?.expression ?? '', [JSON_PATCHES]) }
      : {
          type: 'ApplyConfiguration',
          ...compile(environment, applyConfiguration?.expression ?? '', [APPLY_CONFIGURATION]),
        };
  return { ...policy, mutations: mutations.map(compiled), isReinvoked: reinvocationPolicy === 'IfNeeded' };
}
