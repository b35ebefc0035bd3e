// Upstream: k8s.io/apiserver/pkg/authorization/authorizerfactory/builtin.go.
import type { Authorizer } from './authorizer.ts';

const all = ['*'];

export const alwaysAllow: Authorizer = {
  authorize: () => ({ kind: 'allow', reason: '' }),
  rulesFor: () => ({
    rules: [
      { verbs: all, apiGroups: all, resources: all },
      { verbs: all, nonResourceURLs: all },
    ],
    incomplete: false,
    error: '',
  }),
};

/** Despite its name, a later authorizer may still allow the request. */
export const alwaysDeny: Authorizer = {
  authorize: () => ({ kind: 'noOpinion', reason: 'Everything is forbidden.' }),
};
