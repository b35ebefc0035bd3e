import { ofApiserver, webhookKubeconfig } from '../apiserver-site.ts';

const HEAD = 'apiVersion: apiserver.config.k8s.io/v1\nkind: AuthorizationConfiguration\n';

export const authorization = ofApiserver({
  name: 'authorization',
  flags: ['--authorization-config=$FILE'],
  files: { 'authorizer.conf': webhookKubeconfig('/authorize') },
  right: `${HEAD}
authorizers:
  - type: Webhook
    name: guard
    webhook:
      timeout: 30s
      unauthorizedTTL: 10m
      cacheAuthorizedRequests: false
      subjectAccessReviewVersion: v1
      matchConditionSubjectAccessReviewVersion: v1
      failurePolicy: Deny
      connectionInfo: { type: KubeConfigFile, kubeConfigFile: $FOLDER/authorizer.conf }
      matchConditions: [{ expression: has(request.resourceAttributes) }]
  - { type: RBAC, name: rbac }
`,
  more: Object.fromEntries(
    [
      '{ type: RBAC, name: roles }',
      '{ type: RBAC, name: rbac }, { type: RBAC, name: other }',
      '{ type: AlwaysDeny, name: alwaysdeny }, { type: RBAC, name: rbac }',
      '{ type: RBAC, name: rbac }, { type: AlwaysAllow, name: alwaysallow }',
      '{ type: ABAC, name: abac }',
    ].map((authorizers) => [authorizers, `${HEAD}authorizers: [${authorizers}]`]),
  ),
  answer({ body }) {
    const review = JSON.parse(body);
    const { user } = review.spec;
    return user === 'carol' ? 400 : { ...review, status: { allowed: user === 'dave', denied: user === 'bob' } };
  },
  async probe({ api, mock }) {
    const read = async (token: string, path = '/api/v1/namespaces/default') =>
      (await api.request('GET', path, { token })).code;
    const isCached = async (token: string) => {
      const callsBefore = mock.calls.length;
      await read(token);
      return mock.calls.length === callsBefore;
    };
    return {
      'alice, of whom the webhook has no opinion': await read('alice'),
      'bob, whom it denies': await read('bob'),
      'that is cached': await isCached('bob'),
      'bob reads the version': await read('bob', '/version'),
      'carol, for whom it fails': await read('carol'),
      'dave, whom only it allows': await read('dave'),
      'that is cached too': await isCached('dave'),
    };
  },
});
