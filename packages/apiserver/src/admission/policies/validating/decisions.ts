import { forbidden, type StatusCause, StatusError } from '@wherry/api';
import { ownValue } from '@wherry/formats';
import { calledName } from '../../chain.ts';
import type { Asked } from '../../matching/admission-request.ts';
import type { Binding } from '../catalog.ts';
import type { Mistake } from '../selection.ts';
import type { ValidatingPolicy } from './compiled.ts';
import type { PolicyMetrics } from './metrics.ts';
import type { Judgement, Objection } from './validator.ts';

const CODES: Readonly<Record<string, number>> = {
  Forbidden: 403,
  Unauthorized: 401,
  RequestEntityTooLarge: 413,
  Invalid: 422,
};
const ANNOTATION_LENGTH_MAX = 10 * 1024;
/** So many failures are written into one audit event. */
const FAILURES_MAX = 50;

interface Refusal {
  readonly reason: string;
  readonly message: string;
}

/** What all policies have found out about a request, and what follows from it. */
export class Findings {
  readonly #asked: Asked;
  readonly #metrics: PolicyMetrics;
  readonly #failures: object[] = [];
  /** By policy and key; bindings may have given different values. */
  readonly #annotations = new Map<string, Set<string>>();
  #refusal: Refusal | undefined;

  constructor(asked: Asked, metrics: PolicyMetrics) {
    this.#asked = asked;
    this.#metrics = metrics;
  }

  add(policy: ValidatingPolicy, binding: Binding, { objections, annotations }: Judgement, seconds: number): void {
    for (const objection of objections) this.#object(policy, binding, objection, seconds);
    for (const [name, value] of annotations) {
      const key = `${policy.name}/${name}`;
      const known = this.#annotations.get(key) ?? new Set();
      this.#annotations.set(key, known.add(value.slice(0, ANNOTATION_LENGTH_MAX)));
    }
  }

  misconfigured({ policy, binding, mistake }: Mistake<ValidatingPolicy>): void {
    if (!policy.mayFail) this.#refuse(policy, binding, mistake, '');
  }

  /** @throws StatusError */
  conclude(): void {
    for (const [key, values] of this.#annotations) this.#audit(key, [...values].join(', '));
    if (this.#failures.length > 0) {
      const failures = JSON.stringify(this.#failures.slice(0, FAILURES_MAX));
      this.#audit('validation.policy.admission.k8s.io/validation_failure', failures);
    }
    if (this.#refusal === undefined) return;
    const { message, reason } = this.#refusal;
    const { asPut, name: asked, attributes } = this.#asked;
    const name = calledName({ name: asked, object: attributes.object });
    const { status } = forbidden(asPut.served.resource, name, message);
    const causes: readonly StatusCause[] = [{ message }];
    throw new StatusError({
      ...status,
      reason,
      code: ownValue(CODES, reason) ?? 422,
      details: { ...status.details, causes },
    });
  }

  #object(policy: ValidatingPolicy, binding: Binding, objection: Objection, seconds: number): void {
    const { message, reason, index, isError, isAnnotation } = objection;
    const observe = (action: 'allow' | 'audit' | 'deny' | 'warn'): void =>
      this.#metrics.checked({ policy: policy.name, binding: binding.name, seconds, isError, action });
    if (isError && policy.mayFail) {
      observe('allow');
      return;
    }
    const { validationActions = [] } = isAnnotation === true ? { validationActions: ['Deny'] } : binding.spec;
    for (const action of validationActions) {
      if (action === 'Deny') {
        this.#refuse(policy, binding, message, reason);
        observe('deny');
      } else if (action === 'Warn') {
        const who = `ValidatingAdmissionPolicy '${policy.name}' with binding '${binding.name}'`;
        this.#asked.attributes.warnings.push(`Validation failed for ${who}: ${message}`);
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

  /** The client is told the first one. */
  #refuse(policy: ValidatingPolicy, binding: Binding | undefined, why: string, reason: string): void {
    const bound = binding === undefined ? '' : ` with binding '${binding.name}'`;
    const message = `ValidatingAdmissionPolicy '${policy.name}'${bound} denied request: ${why}`;
    this.#refusal ??= { message, reason: reason || 'Invalid' };
  }

  #audit(key: string, value: string): void {
    this.#asked.from.trail?.annotate(key, value);
  }
}
