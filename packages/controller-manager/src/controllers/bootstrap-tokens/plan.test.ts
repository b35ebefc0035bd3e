import type { Secret } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { expiresInMs, planSignatures, TOKEN_TYPE } from './plan.ts';

const NOW_MS = Date.parse('2025-01-01T00:00:00Z');

it.each([
  ['later', TOKEN_TYPE, '2025-01-01T00:01:00Z', 60_000],
  ['now', TOKEN_TYPE, '2024-12-31T00:00:00Z', 0],
  ['unreadable', TOKEN_TYPE, 'soon', 0],
  ['a date alone', TOKEN_TYPE, '2999-01-01', 0],
  ['without a zone', TOKEN_TYPE, '2999-01-01T00:00:00', 0],
  ['empty', TOKEN_TYPE, '', undefined],
  ['never', TOKEN_TYPE, undefined, undefined],
  ['another kind of secret', 'Opaque', '2024-12-31T00:00:00Z', undefined],
])('%s', (_, type, expiration, expected) => {
  const secret = { type, data: expiration === undefined ? {} : { expiration } };
  expect(expiresInMs(secret, (text) => text, NOW_MS)).toBe(expected);
});

describe('planSignatures', () => {
  const tools = {
    decode: (text: string) => text,
    sign: (content: string, id: string, secret: string) => `${content}/${id}/${secret}`,
  };
  const token = (id: string, data: Readonly<Record<string, string>> = {}, more: Partial<Secret> = {}): Secret => ({
    metadata: { name: `bootstrap-token-${id}` },
    type: TOKEN_TYPE,
    data: { 'token-id': id, 'token-secret': `s${id}`, 'usage-bootstrap-signing': 'true', ...data },
    ...more,
  });
  const plan = (data: Record<string, string>, secrets: readonly Secret[]) =>
    planSignatures(data, secrets, tools, NOW_MS);

  it('signs with each signing token, and drops other signatures', () => {
    const secrets = [token('aaaaaa'), token('bbbbbb', { expiration: '2025-01-01T00:01:00Z' })];
    expect(plan({ kubeconfig: 'k', other: 'o', 'jws-kubeconfig-gone': 'x' }, secrets)).toEqual({
      data: {
        kubeconfig: 'k',
        other: 'o',
        'jws-kubeconfig-aaaaaa': 'k/aaaaaa/saaaaaa',
        'jws-kubeconfig-bbbbbb': 'k/bbbbbb/sbbbbbb',
      },
      requeueAfterMs: 60_000,
    });
  });

  it('changes nothing when the signatures are current', () => {
    expect(
      plan({ kubeconfig: 'k', 'jws-kubeconfig-aaaaaa': 'k/aaaaaa/saaaaaa' }, [token('aaaaaa')]).data,
    ).toBeUndefined();
  });

  it('keeps a key named __proto__', () => {
    const { data = {} } = plan({ kubeconfig: 'k', ['__proto__']: 'p' }, [token('aaaaaa')]);
    expect(Object.entries(data)).toContainEqual(['__proto__', 'p']);
  });

  it('signs changed content again', () => {
    expect(plan({ kubeconfig: 'new', 'jws-kubeconfig-aaaaaa': 'k/aaaaaa/saaaaaa' }, [token('aaaaaa')]).data).toEqual({
      kubeconfig: 'new',
      'jws-kubeconfig-aaaaaa': 'new/aaaaaa/saaaaaa',
    });
  });

  it('does nothing where there is nothing to sign', () => {
    expect(plan({}, [token('aaaaaa')])).toEqual({ data: undefined, requeueAfterMs: undefined });
  });

  it.each([
    ['of an invalid id', token('too-long')],
    ['expired', token('aaaaaa', { expiration: '2024-01-01T00:00:00Z' })],
    ['for authentication only', token('aaaaaa', { 'usage-bootstrap-signing': 'false' })],
    ['named otherwise', token('aaaaaa', {}, { metadata: { name: 'bootstrap-token-bbbbbb' } })],
    ['going', token('aaaaaa', {}, { metadata: { name: 'bootstrap-token-aaaaaa', deletionTimestamp: 'x' } })],
    ['no token', token('aaaaaa', {}, { type: 'Opaque' })],
    ['without a secret', token('aaaaaa', { 'token-secret': '' })],
  ])('leaves out a token that is %s', (_, secret) => {
    expect(plan({ kubeconfig: 'k', 'jws-kubeconfig-aaaaaa': 'k/aaaaaa/saaaaaa' }, [secret]).data).toEqual({
      kubeconfig: 'k',
    });
  });
});
