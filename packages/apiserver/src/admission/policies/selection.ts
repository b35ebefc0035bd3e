// Upstream: k8s.io/apiserver/pkg/admission/plugin/policy/generic/policy_dispatcher.go.
import { type ApiObject, type MatchResources, type Namespace, resources } from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { RequestAttributes } from '../chain.ts';
import { type AdmissionRequest, admissionRequestOf, type TargetVersion } from '../matching/admission-request.ts';
import { matchingVersion } from '../matching/match-policy.ts';
import { type Selectors, selectorsMatch } from '../matching/selectors.ts';
import type { Subject } from '../matching/versioned-object.ts';
import type { Binding, BoundPolicy, PolicyCatalog } from './catalog.ts';
import type { CompiledPolicy, PolicyObject } from './compiled-policy.ts';
import { ConfigurationError, type Parameters } from './parameters.ts';

/** One evaluation of a policy, for one binding and one parameter. */
export interface Invocation<C extends CompiledPolicy> {
  readonly policy: C;
  readonly binding: Binding;
  readonly target: TargetVersion;
  readonly parameter: ApiObject | undefined;
}

/** A policy or binding that cannot be evaluated; the failurePolicy decides what follows. */
export interface Misconfiguration<C extends CompiledPolicy> {
  readonly policy: C;
  /** Undefined when the policy itself is misconfigured. */
  readonly binding: Binding | undefined;
  readonly problem: string;
}

interface MatchedPolicy<C extends CompiledPolicy> extends BoundPolicy<C> {
  readonly target: TargetVersion;
}

/** The policies whose rules match a request. */
export interface MatchedPolicies<C extends CompiledPolicy> {
  readonly request: AdmissionRequest;
  readonly matched: readonly MatchedPolicy<C>[];
}

/** Policies and their bindings are exempt, so that a broken policy can always be deleted. */
const POLICIES = /admissionpolic/;

/** Finds the policies of one kind that apply to a request. */
export class PolicySelection<P extends PolicyObject, C extends CompiledPolicy> {
  readonly #catalog: PolicyCatalog<P, C>;
  readonly #parameters: Parameters;
  readonly #reader: ObjectReader;

  constructor(catalog: PolicyCatalog<P, C>, parameters: Parameters, reader: ObjectReader) {
    this.#catalog = catalog;
    this.#parameters = parameters;
    this.#reader = reader;
  }

  /** Undefined when no policy's rules match. */
  match(attributes: RequestAttributes): MatchedPolicies<C> | undefined {
    const request = admissionRequestOf(attributes, POLICIES);
    if (request === undefined) {
      return undefined;
    }
    const matched = this.#catalog.all(attributes).flatMap((bound) => {
      const target = matchResources(bound.policy.constraints, request);
      return target === undefined ? [] : [{ ...bound, target }];
    });
    return matched.length === 0 ? undefined : { request, matched };
  }

  /** Applies selectors and resolves parameters. The result is in evaluation order. */
  async find(
    matched: readonly MatchedPolicy<C>[],
    subject: Subject,
  ): Promise<readonly (Invocation<C> | Misconfiguration<C>)[]> {
    const { request } = subject;
    const isSelected = (selectors: Selectors) => selectorsMatch(selectors, subject, this.#reader);
    const found: (Invocation<C> | Misconfiguration<C>)[] = [];
    for (const { policy, bindings, target } of matched) {
      if (!(await isSelected(policy))) {
        continue;
      }
      await catchMisconfiguration(found, { policy, binding: undefined }, async () => {
        const kind = this.#parameters.kindOf(policy.paramKind);
        for (const binding of bindings) {
          if (matchResources(binding.spec.matchResources, request) === undefined || !(await isSelected(binding))) {
            continue;
          }
          await catchMisconfiguration(found, { policy, binding }, async () => {
            for (const parameter of await this.#parameters.of(kind, binding.spec.paramRef, request.namespace)) {
              found.push({ policy, binding, target, parameter });
            }
          });
        }
      });
    }
    return found;
  }

  /** Undefined for cluster-scoped objects, including namespaces. */
  async namespaceOf({ namespace, context }: AdmissionRequest): Promise<Namespace | undefined> {
    const isNamespace = context.info.group === '' && context.info.resource === 'namespaces';
    return namespace === '' || isNamespace ? undefined : this.#reader.readFresh(resources.namespaces, '', namespace);
  }
}

async function catchMisconfiguration<C extends CompiledPolicy>(
  found: (Invocation<C> | Misconfiguration<C>)[],
  source: Omit<Misconfiguration<C>, 'problem'>,
  resolve: () => Promise<void>,
): Promise<void> {
  try {
    await resolve();
  } catch (error) {
    if (!(error instanceof ConfigurationError)) {
      throw error;
    }
    const subject = source.binding === undefined ? 'policy' : 'binding';
    found.push({ ...source, problem: `failed to configure ${subject}: ${error.message}` });
  }
}

/** No rules match everything; exclusions take precedence. */
function matchResources(
  { resourceRules = [], excludeResourceRules = [], matchPolicy }: MatchResources = {},
  request: AdmissionRequest,
): TargetVersion | undefined {
  if (excludeResourceRules.length > 0 && matchingVersion(excludeResourceRules, matchPolicy, request) !== undefined) {
    return undefined;
  }
  return resourceRules.length === 0 ? request.original : matchingVersion(resourceRules, matchPolicy, request);
}
