// Upstream: k8s.io/apiserver/pkg/admission/plugin/policy/validating/dispatcher.go.
import { forbidden, type StatusCause, StatusError } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { displayName } from '../../chain.ts';
import type { AdmissionRequest } from '../../matching/admission-request.ts';
import type { Binding } from '../catalog.ts';
import type { EnforcementAction, PolicyMetrics } from '../metrics.ts';
import type { Misconfiguration } from '../selection.ts';
import type { ValidatingPolicy } from './compiled.ts';
import type { ValidationFailure, ValidationResult } from './validator.ts';

const CODES: Readonly<Record<string, number>> = {
  Forbidden: 403,
  Unauthorized: 401,
  RequestEntityTooLarge: 413,
  Invalid: 422,
};
const ANNOTATION_LENGTH_MAX = 10 * 1024;
/** Limit on the failures in one audit annotation. */
const FAILURES_MAX = 50;

interface Denial {
  readonly reason: string;
  readonly message: string;
}

/** Collects the results of all policies for a request, and applies their bindings' validationActions. */
export class PolicyDecisions {
  readonly #request: AdmissionRequest;
  readonly #metrics: PolicyMetrics;
  readonly #failures: object[] = [];
  /** Each key names a policy and one of its annotations. Different bindings may produce different values. */
  readonly #annotations = new Map<string, Set<string>>();
  #denial: Denial | undefined;

  constructor(request: AdmissionRequest, metrics: PolicyMetrics) {
    this.#request = request;
    this.#metrics = metrics;
  }

  add(policy: ValidatingPolicy, binding: Binding, { failures, annotations }: ValidationResult, seconds: number): void {
    for (const failed of failures) {
      this.#applyActions(policy, binding, failed, seconds);
    }
    for (const [name, value] of annotations) {
      const key = `${policy.name}/${name}`;
      const values = this.#annotations.get(key) ?? new Set();
      this.#annotations.set(key, values.add(value.slice(0, ANNOTATION_LENGTH_MAX)));
    }
  }

  misconfigured({ policy, binding, problem }: Misconfiguration<ValidatingPolicy>): void {
    if (!policy.ignoresFailures) {
      this.#deny(policy, binding, problem, '');
    }
  }

  /**
   * Writes the audit annotations and rejects the request if a policy denied it.
   * @throws StatusError
   */
  conclude(): void {
    for (const [key, values] of this.#annotations) {
      this.#audit(key, [...values].join(', '));
    }
    if (this.#failures.length > 0) {
      const failures = JSON.stringify(this.#failures.slice(0, FAILURES_MAX));
      this.#audit('validation.policy.admission.k8s.io/validation_failure', failures);
    }
    if (this.#denial === undefined) {
      return;
    }
    const { message, reason } = this.#denial;
    const { original, name: requestName, attributes } = this.#request;
    const name = displayName({ name: requestName, object: attributes.object });
    const { status } = forbidden(original.served.resource, name, message);
    const causes: readonly StatusCause[] = [{ message }];
    throw new StatusError({
      ...status,
      reason,
      code: ownValue(CODES, reason) ?? 422,
      details: { ...status.details, causes },
    });
  }

  #applyActions(policy: ValidatingPolicy, binding: Binding, failed: ValidationFailure, seconds: number): void {
    const { message, reason, index, isError, isAnnotation } = failed;
    // Upstream counts a validation that is false as an `invalid_error` too.
    const observe = (action: EnforcementAction) =>
      this.#metrics.checked(policy.name, binding.name, seconds, true, action);
    if (isError && policy.ignoresFailures) {
      observe('allow');
      return;
    }
    const { validationActions = [] } = isAnnotation === true ? { validationActions: ['Deny'] } : binding.spec;
    for (const action of validationActions) {
      if (action === 'Deny') {
        this.#deny(policy, binding, message, reason);
        observe('deny');
      } else if (action === 'Warn') {
        const subject = `ValidatingAdmissionPolicy '${policy.name}' with binding '${binding.name}'`;
        this.#request.attributes.warnings.push(`Validation failed for ${subject}: ${message}`);
        observe('warn');
      } else {
        this.#failures.push({
          message,
          policy: policy.name,
          binding: binding.name,
          expressionIndex: index,
          validationActions,
        });
        observe('audit');
      }
    }
  }

  /** Only the first denial is reported. */
  #deny(policy: ValidatingPolicy, binding: Binding | undefined, detail: string, reason: string): void {
    const bound = binding === undefined ? '' : ` with binding '${binding.name}'`;
    const message = `ValidatingAdmissionPolicy '${policy.name}'${bound} denied request: ${detail}`;
    this.#denial ??= { message, reason: reason || 'Invalid' };
  }

  #audit(key: string, value: string): void {
    this.#request.context.audit?.annotate(key, value);
  }
}
