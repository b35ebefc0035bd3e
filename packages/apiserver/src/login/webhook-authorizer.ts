// Upstream: k8s.io/apiserver/plugin/pkg/authorizer/webhook/webhook.go.

import { type LabelOperator, parseLabelSelector, SelectorError } from '@wherry/api';
import { fromJson, matchAll } from '@wherry/cel';
import { decodeStruct, messageOf } from '@wherry/formats';
import type { AuthorizationAttributes, Decision } from '../auth/authorizer.ts';
import { AnswerCache } from '../webhook-client/answer-cache.ts';
import { Endpoint, type EndpointHost } from '../webhook-client/endpoint.ts';
import { reviewOf } from '../webhook-client/review-type.ts';
import type { WebhookSettings } from './authorization-configuration.ts';
import type { ObserveEvaluation } from './authorizer-metrics.ts';

const reviewShape = { status: { allowed: 'boolean', denied: 'boolean', reason: 'string' } } as const;
/** Other verbs ignore selectors, so a webhook must not take them as narrowing the request. */
const SELECTING_VERBS = ['list', 'watch', 'deletecollection'];
const OPERATORS: Readonly<Partial<Record<LabelOperator, string>>> = {
  '=': 'In',
  '==': 'In',
  in: 'In',
  '!=': 'NotIn',
  notin: 'NotIn',
  exists: 'Exists',
  '!': 'DoesNotExist',
};

/** Decides at once if its conditions or its cache allow that. The promise never rejects. */
export type AskWebhook = (attributes: AuthorizationAttributes) => Decision | Promise<Decision>;

/** @throws Error for an unusable kubeconfig */
export function webhookAuthorizer(
  settings: WebhookSettings,
  host: EndpointHost,
  observe: ObserveEvaluation,
): AskWebhook {
  const { clock, logger } = host;
  const { version, timeoutMs, conditions, authorizedTtlMs, unauthorizedTtlMs } = settings;
  const endpoint = Endpoint.ofKubeconfig(settings.kubeconfig, host, settings.namedBy);
  const cache = new AnswerCache<Decision>(clock);
  const failed = (error: string): Decision => ({ kind: settings.onFailure, reason: '', error });

  async function ask(body: string): Promise<Decision> {
    const type = { group: 'authorization.k8s.io', version, kind: 'SubjectAccessReview' };
    const { status = {} } = decodeStruct(reviewOf(await endpoint.post(body, { timeoutMs }), type), reviewShape);
    const { allowed, denied, reason = '' } = status;
    if (allowed && denied) {
      return { kind: 'deny', reason, error: 'webhook subject access review returned both allow and deny response' };
    }
    return { kind: denied ? 'deny' : allowed ? 'allow' : 'noOpinion', reason };
  }

  async function evaluate(body: string): Promise<Decision> {
    const startMs = clock.monotonicMs();
    try {
      const decision = await ask(body);
      observe(settings, false, clock.monotonicMs() - startMs);
      return decision;
    } catch (error) {
      observe(settings, true, clock.monotonicMs() - startMs);
      logger.warn({ err: error }, 'Failed to make webhook authorizer request');
      return failed(messageOf(error));
    }
  }

  return (attributes) => {
    const spec = specOf(attributes);
    const match = matchAll(conditions, { request: fromJson(spec) });
    if ('failure' in match) {
      return failed(`cel evaluation error: ${match.failure}`);
    }
    if (!match.matches) {
      return { kind: 'noOpinion', reason: '' };
    }
    const { groups, extra, ...rest } = spec;
    const sent = {
      ...rest,
      ...(groups.length > 0 && { [version === 'v1' ? 'groups' : 'group']: groups }),
      ...(Object.keys(extra).length > 0 && { extra }),
    };
    const apiVersion = `authorization.k8s.io/${version}`;
    const review = { kind: 'SubjectAccessReview', apiVersion, metadata: {}, spec: sent, status: { allowed: false } };
    // Go leaves out empty fields, but not the empty items of a list.
    const body = JSON.stringify(review, (key, value) => (value === '' && !/^\d+$/.test(key) ? undefined : value));
    return cache.get(
      body,
      () => evaluate(body),
      ({ kind, error }) => (error !== undefined ? 0 : kind === 'allow' ? authorizedTtlMs : unauthorizedTtlMs),
    );
  };
}

/** The spec of a SubjectAccessReview as match conditions see it, with empty fields present. */
function specOf(attributes: AuthorizationAttributes) {
  const { user, verb, path, namespace, group, version, resource, subresource, name } = attributes;
  const subject = { user: user.name, uid: user.uid, groups: user.groups, extra: user.extra };
  if (!attributes.isResourceRequest) {
    return { nonResourceAttributes: { path, verb }, ...subject };
  }
  const selectors = SELECTING_VERBS.includes(verb) && {
    ...selector(
      'fieldSelector',
      attributes.fields.map(({ field, operator, value }) => ({ key: field, operator, values: [value] })),
    ),
    ...selector('labelSelector', labelRequirements(attributes.labelSelector ?? '')),
  };
  return {
    resourceAttributes: { namespace, verb, group, version, resource, subresource, name, ...selectors },
    ...subject,
  };
}

type Requirements = ReturnType<typeof parseLabelSelector>['requirements'];

/** Leaving out a requirement, or an invalid selector, asks for the broader request. */
function selector(field: string, given: Requirements): object {
  const requirements = given.flatMap(({ key, operator, values }) =>
    OPERATORS[operator] === undefined ? [] : [{ key, operator: OPERATORS[operator], values }],
  );
  return requirements.length === 0 ? {} : { [field]: { requirements } };
}

function labelRequirements(text: string): Requirements {
  try {
    return parseLabelSelector(text).requirements;
  } catch (error) {
    if (error instanceof SelectorError) {
      return [];
    }
    throw error;
  }
}
