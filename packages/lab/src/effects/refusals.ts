// The requests that a webhook, a quota, a policy or a budget has refused, by the audit log.
import type { AuditedRequest, TimelineEvent } from '../record/event.ts';
import type { Refusal } from '../record/refusal.ts';
import { counted, enumerated, isWithin, type Period, roughly } from '../story/statement.ts';
import type { Finding } from './finding.ts';

const WHY_CHARACTERS_MAX = 120;
const ACTS_NAMED_MAX = 2;
/** For a moment a new namespace refuses pods, because it has no ServiceAccount yet. */
const UNNAMED_MS_MIN = 5_000;
/** 404, 409 and 429 are part of a controller's ordinary work, and a fault answers with 500 and above. */
const refusingCodes = [400, 403, 422];

const webhooks = ['validatingwebhookconfigurations', 'mutatingwebhookconfigurations'];

/** What completes "refused, because", and the resources whose objects do such a thing. */
const refusers: Readonly<Record<Refusal['by'], readonly [(name: string) => string, readonly string[]]>> = {
  webhook: [(name) => `the webhook "${name}" said no`, webhooks],
  'failed-webhook': [(name) => `the webhook "${name}" failed`, webhooks],
  quota: [(name) => `of the quota "${name}"`, ['resourcequotas']],
  policy: [(name) => `of the admission policy "${name}"`, ['validatingadmissionpolicies', 'mutatingadmissionpolicies']],
  'pod-security': [(name) => `of PodSecurity "${name}"`, ['namespaces']],
  'full-store': [() => 'the store was full', []],
};

interface Reason extends Pick<Finding, 'refuser'> {
  /** Requests with the same `because` are told together. */
  readonly because: string;
  readonly why: string;
}

function reasonOf({ refusal, budget, message, code = 0 }: AuditedRequest): Reason | undefined {
  if (refusal !== undefined) {
    const { by, name, why } = refusal;
    const [because, resources] = refusers[by];
    return { because: because(name), why, refuser: { resources, name } };
  }
  if (budget !== undefined) {
    const name = budget.slice(budget.lastIndexOf('/') + 1);
    const because = `the PodDisruptionBudget "${name}" allowed no disruption`;
    return { because, why: '', refuser: { resources: ['poddisruptionbudgets'], name } };
  }
  return message !== undefined && refusingCodes.includes(code) ? { because: 'of admission', why: message } : undefined;
}

export function refusalsIn(events: readonly TimelineEvent[], period: Period): readonly Finding[] {
  const refused = events.flatMap(({ request, atMs }) => {
    const reason = request?.isRefused && isWithin(period, request.receivedMs) ? reasonOf(request) : undefined;
    return request === undefined || reason === undefined ? [] : { ...reason, request, atMs };
  });
  return [...Map.groupBy(refused, ({ because }) => because)].flatMap(([because, all]): readonly Finding[] => {
    const fromMs = all[0]?.request.receivedMs ?? 0;
    const { atMs: toMs = fromMs, why = '', refuser } = all.at(-1) ?? {};
    if (refuser === undefined && toMs - fromMs < UNNAMED_MS_MIN) {
      return [];
    }
    const acts = [...new Set(all.map(({ request }) => actOf(request)))];
    const which = acts.length > ACTS_NAMED_MAX ? '' : ` to ${enumerated(acts)}`;
    const were = all.length === 1 ? 'was refused' : `were refused within ${roughly(toMs - fromMs)}`;
    const text = `${counted(all.length, 'request')}${which} ${were}, because ${because}${why && ` (${shortened(why)})`}.`;
    return [{ kind: 'refusal', text, fromMs, toMs, ...(refuser && { refuser }) }];
  });
}

function actOf({ verb, path }: AuditedRequest): string {
  const [resource] = path.split('/');
  return path.endsWith('/eviction') ? 'evict pods' : `${verb} ${resource}`;
}

const shortened = (text: string): string =>
  text.length <= WHY_CHARACTERS_MAX ? text : `${text.slice(0, WHY_CHARACTERS_MAX)}…`;
