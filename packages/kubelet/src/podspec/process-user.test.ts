import { expect, it } from 'vitest';
import { processUser } from './process-user.ts';

const accounts = {
  passwd: 'root:x:0:0::/:/bin/sh\n#old:x:1000:9\napp:x:1000:1001::/:/bin/sh\r\nbroken\n',
  group: 'wheel:x:10:root\napp:x:1001:app\nextra:x:50:other,app\nnear:x:51:apple\n',
};
const nothing = { user: undefined, group: undefined, supplementalGroups: [] };

it.each([
  [{}, '', '0:0 0,10'],
  [{}, 'app', '1000:1001 50,1001'],
  [{}, '1000:7', '1000:7 7,50'],
  [{}, 'app:wheel', '1000:10 10,50'],
  [{ group: 3000 }, '', '0:3000 10,3000'],
  [{ group: 3000 }, '65534:65534', '65534:3000 3000'],
  [{ group: 3000 }, 'app:unknown', '1000:3000 50,3000'],
  [{ group: 0 }, 'app', '1000:0 0,50'],
  [{ user: 1000 }, '5:5', '1000:1001 50,1001'],
  [{ user: 7 }, 'app:extra', '7:0 0'],
  [{ user: 0 }, 'app', '0:0 0,10'],
  [{ user: 1000, group: 3000, supplementalGroups: [4000, 50] }, '', '1000:3000 50,3000,4000'],
  [{ user: 1000, supplementalGroups: [4000], strictGroups: true }, '', '1000:1001 1001,4000'],
  [{ group: 5 }, 'nobody', 'unable to find user nobody: no matching entries in passwd file'],
  [{}, 'app:staff', 'unable to find group staff: no matching entries in group file'],
  [{}, '4294967296', 'user or group id 4294967296 is out of range (0-2147483647)'],
])('processUser: %j with USER "%s"', (security, imageUser, expected) => {
  const user = processUser({ ...nothing, ...security }, imageUser, accounts);
  expect('problem' in user ? user.problem : `${user.uid}:${user.gid} ${user.supplementalGroups}`).toBe(expected);
});
