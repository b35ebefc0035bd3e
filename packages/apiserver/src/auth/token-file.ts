import { createHash } from 'node:crypto';
import { parse } from 'csv-parse/sync';
import { groups, type UserInfo } from './user.ts';

/**
 * Upstream's --token-auth-file: lines of token, user name, uid and, in quotes, groups. Read once, at start.
 * @throws Error that names the line
 */
export function readTokenFile(text: string): ReadonlyMap<string, UserInfo> {
  const users = new Map<string, UserInfo>();
  const lines: readonly (readonly string[])[] = parse(text, {
    relaxColumnCount: true,
    skipEmptyLines: true,
    trim: true,
    comment: '#',
  });
  for (const [index, line] of lines.entries()) {
    const [token = '', name = '', uid = '', list = ''] = line;
    if (line.length < 3) {
      const columns = `it has ${line.length} columns, at least 3 are needed: token, user name, user uid`;
      throw new Error(`Cannot use entry ${index + 1} of the token file: ${columns}`);
    }
    if (token === '') {
      throw new Error(`Cannot use entry ${index + 1} of the token file: the token is empty`);
    }
    const own = list === '' ? [] : list.split(',').map((group) => group.trim());
    users.set(fingerprint(token), { name, uid, groups: [...own, groups.authenticated], extra: {} });
  }
  return users;
}

/** Looked up by their hash, how long that takes says nothing about the tokens. */
export function userOfToken(users: ReadonlyMap<string, UserInfo>, token: string): UserInfo | undefined {
  return users.size === 0 ? undefined : users.get(fingerprint(token));
}

function fingerprint(token: string): string {
  return createHash('sha256').update(token).digest('base64');
}
