// Upstream: k8s.io/apiserver/pkg/endpoints/filters/impersonation.
import { expect, it } from 'vitest';
import { impersonated } from './impersonate.ts';

const caller = { name: 'admin', uid: '', groups: [], extra: {} };

/** @returns the user, and what the caller had to be allowed to impersonate */
function impersonate(headers: Record<string, string>) {
  const request = {
    headerNames: () => Object.keys(headers).map((name) => `impersonate-${name}`),
    headers: (name) => [headers[name.replace('impersonate-', '')] ?? []].flat(),
  };
  const asked: string[] = [];
  const authorize = ({ resource, namespace, name }) => {
    asked.push([resource, namespace, name].filter(Boolean).join(' '));
    return { kind: 'allow' };
  };
  return { user: impersonated(request, caller, { authorize }), asked };
}

const AUTHENTICATED = 'system:authenticated';
const UNAUTHENTICATED = 'system:unauthenticated';

it.each([
  [{ user: 'ann' }, ['users ann'], [AUTHENTICATED]],
  [{ user: 'ann', group: 'dev', uid: '7' }, ['users ann', 'groups dev', 'uids 7'], ['dev', AUTHENTICATED]],
  [{ user: 'ann', group: UNAUTHENTICATED }, ['users ann', `groups ${UNAUTHENTICATED}`], [UNAUTHENTICATED]],
  [{ user: 'system:anonymous' }, ['users system:anonymous'], [UNAUTHENTICATED]],
  [
    { user: 'system:serviceaccount:a:b' },
    ['serviceaccounts a b'],
    ['system:serviceaccounts', 'system:serviceaccounts:a', AUTHENTICATED],
  ],
  [{ user: 'system:serviceaccount:a:b', group: 'dev' }, ['serviceaccounts a b', 'groups dev'], ['dev', AUTHENTICATED]],
])('to impersonate %j needs %j, and gives the groups %j', (headers, asked, groups) => {
  expect(impersonate(headers)).toMatchObject({ asked, user: { name: headers.user, groups } });
});

it.each([
  'system:serviceaccount:a',
  'system:serviceaccount:a:b:c',
  'system:serviceaccount:A:b',
  'system:serviceaccounx:a:b',
])('%s is an ordinary user', (user) => {
  expect(impersonate({ user }).asked).toEqual([`users ${user}`]);
});

it.each([{ group: 'dev' }, { uid: '7' }, { 'extra-scope': 'all' }])('%j without a user is a bad request', (headers) => {
  expect(() => impersonate(headers)).toThrow('without impersonating a user');
});

it('an empty user is none', () => {
  expect(impersonate({ user: '' })).toEqual({ user: caller, asked: [] });
});
