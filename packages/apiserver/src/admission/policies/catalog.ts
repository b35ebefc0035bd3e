import type { Resource, Stored, ValidatingAdmissionPolicyBinding } from '@wherry/api';
import { declareWait, type Logger, logDifference } from '@wherry/daemon';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { RequestAttributes } from '../chain.ts';
import { checkRulesAreKnown } from '../matching/known-rules.ts';
import { compileSelectors, type Selectors } from '../matching/selectors.ts';
import type { CompiledPolicy, PolicyObject } from './compiled-policy.ts';

const REFRESH = declareWait({
  id: 'admission-policy-refresh',
  reason: 'an admission policy or its binding changed',
  upstream: {
    source:
      'staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/generic/policy_source.go, policyRefreshIntervalDefault',
    length: 'every second',
  },
  standing: {
    kind: 'differs',
    why: 'A new admission policy or binding takes effect at once in Wherry, and up to a second later upstream.',
  },
});

/** Mutating bindings have the same fields, except validationActions. */
type BindingObject = Omit<ValidatingAdmissionPolicyBinding, 'spec'> & {
  readonly spec?: Partial<ValidatingAdmissionPolicyBinding['spec']>;
};

export interface Binding extends Selectors {
  readonly name: string;
  readonly spec: NonNullable<BindingObject['spec']>;
}

/** A policy with at least one binding. */
export interface BoundPolicy<C extends CompiledPolicy> {
  readonly policy: C;
  readonly bindings: readonly Binding[];
}

/** A kind of admission policy: validating or mutating. */
export interface PolicyKind<P extends PolicyObject, C extends CompiledPolicy> {
  readonly policies: Resource<P>;
  readonly bindings: Resource<BindingObject>;
  readonly compile: (policy: P) => C;
}

interface CachedPolicy<C> {
  readonly uid: string | undefined;
  readonly generation: number | undefined;
  readonly compiled: C;
}

/** The bound policies of one kind, by name. Each is compiled once per generation, on the first request after a change. */
export class PolicyCatalog<P extends PolicyObject, C extends CompiledPolicy> {
  readonly #reader: ObjectReader;
  readonly #kind: PolicyKind<P, C>;
  /** Undefined after a change, until the next request. */
  #bound: readonly BoundPolicy<C>[] | undefined;
  #cache = new Map<string, CachedPolicy<C>>();

  constructor(reader: ObjectReader, kind: PolicyKind<P, C>, logger: Logger) {
    this.#reader = reader;
    this.#kind = kind;
    const changed = (): void => {
      if (this.#bound !== undefined) {
        logDifference(logger, REFRESH);
      }
      this.#bound = undefined;
    };
    reader.onChange(kind.policies, changed);
    reader.onChange(kind.bindings, changed);
  }

  /** @throws StatusError Forbidden for the request, if a policy or binding has never been readable */
  all(request: RequestAttributes): readonly BoundPolicy<C>[] {
    checkRulesAreKnown(request, this.#reader.cacheOf(this.#kind.policies));
    checkRulesAreKnown(request, this.#reader.cacheOf(this.#kind.bindings));
    this.#bound ??= this.#read();
    return this.#bound;
  }

  #read(): readonly BoundPolicy<C>[] {
    const bindings = Map.groupBy(this.#reader.all(this.#kind.bindings), ({ spec }) => spec?.policyName ?? '');
    const cached = new Map<string, CachedPolicy<C>>();
    const bound = [...this.#reader.all(this.#kind.policies)].flatMap((policy) => {
      const name = policy.metadata.name;
      const policyBindings = bindings.get(name);
      if (policyBindings === undefined) {
        return [];
      }
      const compiled = this.#compiled(name, policy);
      cached.set(name, compiled);
      return [{ policy: compiled.compiled, bindings: policyBindings.map(bindingOf) }];
    });
    this.#cache = cached;
    return bound;
  }

  #compiled(name: string, policy: P): CachedPolicy<C> {
    const { uid, generation } = policy.metadata ?? {};
    const cached = this.#cache.get(name);
    if (cached !== undefined && cached.uid === uid && cached.generation === generation) {
      return cached;
    }
    return { uid, generation, compiled: this.#kind.compile(policy) };
  }
}

function bindingOf({ metadata, spec = {} }: Stored<BindingObject>): Binding {
  return { name: metadata.name, spec, ...compileSelectors(spec.matchResources) };
}
