import type { Ingress } from '@wherry/api';
import type { EventRecorder } from '@wherry/client';
import { describeRestriction, type Restriction } from '../routing/restrictions.ts';

/** Records an event when the requests for an Ingress are refused because of a restriction, once until that changes. */
export class RestrictionWarnings {
  readonly #recorder: Pick<EventRecorder, 'event'>;
  readonly #restrictionOf: (ingress: Ingress) => Restriction | undefined;
  /** The uid of an Ingress and its annotation, for each restriction of the last check. */
  #reported: ReadonlySet<string> = new Set();

  constructor(recorder: Pick<EventRecorder, 'event'>, restrictionOf: (ingress: Ingress) => Restriction | undefined) {
    this.#recorder = recorder;
    this.#restrictionOf = restrictionOf;
  }

  check(ingresses: readonly Ingress[]): void {
    const problems = new Set<string>();
    for (const ingress of ingresses) {
      const restriction = this.#restrictionOf(ingress);
      if (restriction === undefined) {
        continue;
      }
      const problem = `${ingress.metadata?.uid} ${restriction.annotation}`;
      problems.add(problem);
      if (this.#reported.has(problem)) {
        continue;
      }
      const cure =
        'Install the controller that it is written for, or set ingressClassName to wherry to serve it to everyone';
      const message = `Requests get 403: ${describeRestriction(restriction)}. ${cure}`;
      const regarding = { ...ingress, apiVersion: 'networking.k8s.io/v1', kind: 'Ingress' };
      this.#recorder.event(regarding, 'Warning', 'UnenforcedRestriction', message);
    }
    this.#reported = problems;
  }
}
