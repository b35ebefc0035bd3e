import { authenticated, type Warn } from '@wherry/client';
import { sha256 } from '@wherry/formats';
import { parse } from 'csv-parse/sync';
import type { UserInfo } from './user.ts';

/**
 * Parses --token-auth-file: CSV lines of token, user name, uid and optionally a quoted list of groups.
 * @throws Error that names the entry
 */
export function readTokenFile(text: string, warn: Warn): ReadonlyMap<string, UserInfo> {
  const users = new Map<string, UserInfo>();
  const lines: readonly (readonly string[])[] = parse(text, {
    relaxColumnCount: true,
    skipEmptyLines: true,
    trim: true,
    comment: '#',
    // Within a line it is part of a name: `system:masters#2` is another group.
    comment_no_infix: true,
  });
  for (const [index, line] of lines.entries()) {
    const [token = '', name = '', uid = '', list = ''] = line;
    if (line.length < 3) {
      const columns = `it has ${line.length} columns, but must have at least 3 columns (token, user name, user uid)`;
      throw new Error(`Cannot use entry ${index + 1} of the token file: ${columns}`);
    }
    if (token === '') {
      warn(`empty token has been found in entry ${index + 1}, which is ignored`);
      continue;
    }
    if (users.has(fingerprint(token))) {
      warn(`duplicate token has been found in entry ${index + 1}, which wins`);
    }
    if (line.length > 4) {
      warn(`entry ${index + 1} has only its first group: put several groups in double quotes`);
    }
    const userGroups = list === '' ? [] : list.split(',').map((group) => group.trim());
    users.set(fingerprint(token), authenticated({ name, uid, groups: userGroups, extra: {} }));
  }
  return users;
}

/** Tokens are looked up by hash, so that the timing reveals nothing about them. */
export function userOfToken(users: ReadonlyMap<string, UserInfo>, token: string): UserInfo | undefined {
  return users.size === 0 ? undefined : users.get(fingerprint(token));
}

function fingerprint(token: string): string {
  return sha256(token).toString('base64');
}
