// The user and groups of a container's processes, resolved against its image's /etc/passwd and /etc/group as containerd does.
import { type EffectiveSecurity, numericId, USER_ID_MAX } from './security.ts';

export interface ProcessUser {
  readonly uid: number;
  readonly gid: number;
  /** The groups are in ascending order, and include `gid`. */
  readonly supplementalGroups: readonly number[];
}

/** Texts of an image's files; empty where it has none. */
export interface ImageAccounts {
  readonly passwd: string;
  readonly group: string;
}

/** The first line of /etc/passwd or /etc/group with this name or id. */
function findEntry(entries: readonly Entry[], key: string | number): Entry | undefined {
  return entries.find(({ name, id }) => name === key || id === key);
}

interface Entry {
  readonly name: string;
  readonly id: number;
  /** The fourth field: a user's group, or a group's members. */
  readonly fourthField: string;
}

function parseEntries(file: string): readonly Entry[] {
  return file.split('\n').flatMap((line) => {
    const [name = '', , idText = '', fourthField = ''] = line.trim().split(':');
    const id = numericId(idText);
    return id === undefined || name.startsWith('#') ? [] : [{ name, id, fourthField }];
  });
}

/** @param imageUser the image's `USER`: empty, `user` or `user:group`, each a name or a number */
export function processUser(
  security: Pick<EffectiveSecurity, 'user' | 'group' | 'supplementalGroups' | 'strictGroups'>,
  imageUser: string,
  accounts: ImageAccounts,
): ProcessUser | { readonly problem: string } {
  // With runAsUser the image's group no longer applies.
  const [userText, groupText] = security.user === undefined ? imageUser.split(':') : [String(security.user)];
  const userKey = userText ? (numericId(userText) ?? userText) : 0;
  const account = findEntry(parseEntries(accounts.passwd), userKey);
  const uid = typeof userKey === 'number' ? userKey : account?.id;
  if (uid === undefined) {
    return { problem: `unable to find user ${userKey}: no matching entries in passwd file` };
  }
  const groups = parseEntries(accounts.group);
  const groupKey =
    security.group ?? (groupText ? (numericId(groupText) ?? groupText) : numericId(account?.fourthField ?? ''));
  const gid = typeof groupKey === 'string' ? findEntry(groups, groupKey)?.id : (groupKey ?? 0);
  if (gid === undefined) {
    return { problem: `unable to find group ${groupKey}: no matching entries in group file` };
  }
  const ofImage =
    security.strictGroups === true || account === undefined
      ? []
      : groups.filter(
          ({ name, fourthField }) => name !== account.name && fourthField.split(',').includes(account.name),
        );
  const all = [...new Set([gid, ...ofImage.map(({ id }) => id), ...security.supplementalGroups])];
  const invalid = [uid, ...all].find((id) => id < 0 || id > USER_ID_MAX);
  if (invalid !== undefined) {
    return { problem: `user or group id ${invalid} is out of range (0-${USER_ID_MAX})` };
  }
  return { uid, gid, supplementalGroups: all.sort((left, right) => left - right) };
}
