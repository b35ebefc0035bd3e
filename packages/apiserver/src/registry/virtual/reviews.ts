import {
  type ApiObject,
  badRequest,
  type FieldError,
  invalid,
  type LocalSubjectAccessReview,
  type SelfSubjectAccessReview,
  type SelfSubjectReview,
  type SelfSubjectRulesReview,
  type SubjectAccessReview,
  type SubjectAccessReviewSpec,
  type SubjectRulesReviewStatus,
  type TokenReview,
} from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import { type Authorizer, retryUntilWebhooksAnswer } from '../../auth/authorizer.ts';
import type { BearerTokens } from '../../auth/bearer-tokens.ts';
import { apiUserInfo, groups, type UserInfo } from '../../auth/user.ts';
import { valueResponse } from '../../codecs/respond.ts';
import type { ApiResponse } from '../../request/exchange.ts';
import { builtInKind, readObject } from '../../resources/decode.ts';
import { type RequestContext, requestAttributes } from '../context.ts';
import { entriesOfNew, fieldManagerOf } from '../field-tracking.ts';
import { clientMetadata } from '../metadata.ts';
import { inNamespace } from '../name-checks.ts';
import { parseWriteOptions } from '../options.ts';
import { localReviewErrors, reviewAttributes, selfReviewErrors, subjectReviewErrors } from './access-review.ts';

/** The error of a rejected TokenReview; a reason may follow. */
const INVALID = 'invalid bearer token';

/** Serves TokenReview, SelfSubjectReview and the access and rules reviews. None of them is stored. */
export class Reviews {
  readonly #authorizer: Authorizer;
  readonly #tokens: BearerTokens;

  constructor(authorizer: Authorizer, tokens: BearerTokens) {
    this.#authorizer = authorizer;
    this.#tokens = tokens;
  }

  async create(context: RequestContext): Promise<ApiResponse> {
    const { group, version, kind, resource } = context.kind.resource;
    const options = parseWriteOptions(context.query, 'CreateOptions');
    const { registry, info } = context;
    const body = await readObject(context.request, builtInKind(group, version, kind), options.fieldValidation);
    const object = info.namespace === '' ? withoutNamespace(body.object) : body.object;
    const attributes = {
      ...requestAttributes(context, options.dryRun),
      operation: 'CREATE',
      name: object.metadata?.name ?? '',
      object,
    } as const;
    const admitted = await registry.admission.admitUnstored(attributes, object);
    // Clients may send server-set metadata, but it means nothing in a review.
    const managedFields = entriesOfNew(registry, context.kind, object, fieldManagerOf(context, options.fieldManager));
    const metadata = { ...clientMetadata(admitted), ...(managedFields && { managedFields }) };
    const result = await this.#review(resource, { ...admitted, metadata }, context);
    return valueResponse(201, result, context.representation);
  }

  #review(resource: string, object: ApiObject, context: RequestContext): ApiObject | Promise<ApiObject> {
    switch (resource) {
      case 'selfsubjectreviews':
        return {
          ...(object as SelfSubjectReview),
          metadata: { creationTimestamp: rfc3339(context.registry.clock.now()) },
          status: { userInfo: userInfo(context.user) },
        } as ApiObject;
      case 'selfsubjectaccessreviews': {
        const review = object as SelfSubjectAccessReview;
        return this.#decide(review, context.user, selfReviewErrors(review));
      }
      case 'subjectaccessreviews': {
        const review = object as SubjectAccessReview;
        return this.#decide(review, subjectOf(review.spec), subjectReviewErrors(review));
      }
      case 'localsubjectaccessreviews': {
        const review = object as LocalSubjectAccessReview;
        const { namespace } = context.info;
        const local = inNamespace(review, namespace) as LocalSubjectAccessReview;
        return this.#decide(local, subjectOf(review.spec), localReviewErrors(local, namespace));
      }
      case 'selfsubjectrulesreviews':
        return this.#rules(object as SelfSubjectRulesReview, context.user);
      case 'tokenreviews':
        return this.#token(object as TokenReview);
      default:
        throw new Error(`${resource} is no review`);
    }
  }

  async #decide(
    review: SelfSubjectAccessReview | SubjectAccessReview | LocalSubjectAccessReview,
    user: UserInfo,
    errors: readonly FieldError[],
  ): Promise<ApiObject> {
    if (errors.length > 0) {
      // Upstream names no kind here.
      throw invalid({ group: 'authorization.k8s.io', kind: '' }, '', errors);
    }
    const { attributes, evaluationError: ignored } = reviewAttributes(user, review.spec);
    const decision = await retryUntilWebhooksAnswer(this.#authorizer, () => this.#authorizer.authorize(attributes));
    const evaluationError = [decision.error, ignored].filter(Boolean).join('; ');
    const status = {
      allowed: decision.kind === 'allow',
      ...(decision.kind === 'deny' ? { denied: true } : {}),
      ...(decision.reason === '' ? {} : { reason: decision.reason }),
      ...(evaluationError === '' ? {} : { evaluationError }),
    };
    const result: SelfSubjectAccessReview = { metadata: {}, ...review, status };
    return result;
  }

  #rules({ spec, metadata: _metadata, ...typeMeta }: SelfSubjectRulesReview, user: UserInfo): ApiObject {
    const namespace = spec.namespace ?? '';
    if (namespace === '') {
      throw badRequest('no namespace on request');
    }
    const { rules = [], incomplete = true, error = '' } = this.#authorizer.rulesFor?.(user, namespace) ?? {};
    const status: SubjectRulesReviewStatus = {
      resourceRules: rules.flatMap(({ verbs, apiGroups = [], resources = [], resourceNames = [] }) =>
        resources.length === 0
          ? []
          : [{ verbs, apiGroups, resources, ...(resourceNames.length === 0 ? {} : { resourceNames }) }],
      ),
      nonResourceRules: rules.flatMap(({ verbs, nonResourceURLs = [] }) =>
        nonResourceURLs.length === 0 ? [] : [{ verbs, nonResourceURLs }],
      ),
      incomplete,
      ...(error === '' ? {} : { evaluationError: error }),
    };
    const result: SelfSubjectRulesReview = { ...typeMeta, metadata: {}, spec: {}, status };
    return result;
  }

  async #token(review: TokenReview): Promise<ApiObject> {
    const token = review.spec.token ?? '';
    if (token === '') {
      throw badRequest('token is required for TokenReview in authentication');
    }
    const audiences = review.spec.audiences ?? [];
    const authentication = await this.#tokens.authenticate(
      token,
      audiences.length === 0 ? this.#tokens.audiences : audiences,
    );
    const status =
      authentication.kind === 'user'
        ? { authenticated: true, user: userInfo(authentication.user), audiences: authentication.audiences }
        : { user: {}, error: authentication.kind === 'invalid' ? `[${INVALID}, ${authentication.reason}]` : INVALID };
    return { metadata: {}, ...review, status } as ApiObject;
  }
}

function withoutNamespace(object: ApiObject): ApiObject {
  const { namespace, ...metadata } = object.metadata ?? {};
  return namespace === undefined ? object : { ...object, metadata };
}

function subjectOf({ user = '', uid = '', groups: names = [], extra = {} }: SubjectAccessReviewSpec): UserInfo {
  return { name: user, uid, groups: names, extra };
}

function userInfo(user: UserInfo): object {
  return apiUserInfo(user.groups.length === 0 ? { ...user, groups: [groups.authenticated] } : user);
}
