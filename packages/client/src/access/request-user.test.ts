// The expected values are the official kube-apiserver's.
import { headerOfText } from '@wherry/formats';
import { expect, test } from 'vitest';
import { bearerToken, certificateUser, proxiedUser } from './request-user.ts';

const requestWith = (headers) => ({ headers: (name) => headers[name] ?? [], headerNames: () => Object.keys(headers) });
const trusted = (commonName, fields) => ({
  kind: 'trusted',
  commonName,
  organizations: [],
  fingerprint: 'ab',
  ...fields,
});
const given = {
  'x-remote-user': ['rex'],
  'x-remote-group': ['a', '', 'b'],
  'x-remote-extra-a.example%2fteam': ['x', 'y'],
  'x-remote-extra-%zz': ['z'],
};

function userOf({ certificate = trusted('front-proxy-client'), headers = given, allowedNames = [] }) {
  const names = {
    userHeaders: ['X-Login', 'X-Remote-User'],
    uidHeaders: ['X-Remote-Uid'],
    groupHeaders: ['X-Remote-Group'],
  };
  return proxiedUser(requestWith(headers), certificate, { allowedNames, ...names, extraPrefixes: ['X-Remote-Extra-'] });
}

test('a proxy names the user in its headers', () => {
  expect(userOf({ allowedNames: ['front-proxy-client'] })).toEqual({
    name: 'rex',
    uid: '',
    groups: ['a', 'b', 'system:authenticated'],
    extra: { 'a.example/team': ['x', 'y'], '%zz': ['z'] },
  });
  const headers = { ...given, 'x-login': [headerOfText('Łukasz')], 'x-remote-uid': ['7'] };
  expect(userOf({ headers })).toMatchObject({ name: 'Łukasz', uid: '7' });
  expect(userOf({ headers: { 'x-remote-user': ['system:anonymous'] } }).groups).toEqual([]);
});

test.each([
  ['a certificate that the proxy’s CA has not verified', { certificate: { kind: 'untrusted', reason: 'expired' } }],
  ['a name that is not allowed', { allowedNames: ['other'] }],
  ['no user', { headers: { 'x-remote-group': ['a'] } }],
  ['an empty user', { headers: { 'x-remote-user': ['', 'second'] } }],
])('the headers count for nothing with %s', (_, changes) => {
  expect(userOf(changes)).toBeUndefined();
});

const withUids = (...uids) => trusted('ann', { others: new Map([['1.3.6.1.4.1.57683.2', uids]]) });

test('a certificate names a user, who may have one UID', () => {
  expect(certificateUser(withUids('7'))).toMatchObject({ name: 'ann', uid: '7', groups: ['system:authenticated'] });
  expect(certificateUser(withUids('7', '8'))).toBe('expected 1 UID, but found multiple: [7 8]');
  expect(certificateUser(withUids(''))).toBe('UID cannot be an empty string');
  expect(certificateUser(trusted('', { organizations: ['system:masters'] }))).toBeUndefined();
  expect(certificateUser(trusted('ann', { organizations: ['system:unauthenticated'] })).groups).toEqual([
    'system:unauthenticated',
  ]);
});

test.each([
  [['bearer a'], 'a'],
  [['Bearer a b'], 'a'],
  [['Bearer a', 'Bearer b'], 'a'],
  [['Bearer  a'], undefined],
  [['Basic a'], undefined],
])('the token of %j is %s', (authorization, token) => {
  expect(bearerToken(requestWith({ authorization }))).toBe(token);
});
