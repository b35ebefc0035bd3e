import { ByteReader } from '@wherry/formats';
import { expect, it } from 'vitest';
import { alarmResponse } from './codecs.ts';

it("reads the alarm of a member with one of etcd's 64-bit IDs", () => {
  // The member 8e9e05c52164694d has NOSPACE.
  const bytes = Buffer.from('120d08cdd2918bd2b881cf8e011001', 'hex');
  expect(alarmResponse.read(new ByteReader(bytes)).alarms).toEqual([
    { memberId: BigInt.asIntN(64, 0x8e9e05c52164694dn), alarm: 'NOSPACE' },
  ]);
});
