import { expect, it } from 'vitest';
import { parseDiskStats, parseDisksV1, parseDisksV2 } from './disk-counters.ts';

const disk = { device: '8:16', reads: 1, writes: 2, readBytes: 512, writtenBytes: 4096 };

it('reads cgroup v1', () => {
  const file = (read, written) => `8:16 Read ${read}\n8:16 Write ${written}\n8:16 Sync 9\n8:16 Total 9\nTotal 9\n`;
  expect(parseDisksV1(file(1, 2), file(512, 4096))).toEqual([disk]);
  expect(parseDisksV1('Total 0\n', 'Total 0\n')).toEqual([]);
});

it('reads cgroup v2', () => {
  expect(parseDisksV2('7:0 8:16 rbytes=512 wbytes=4096 rios=1 wios=2 dbytes=0 dios=0\n')).toEqual([disk]);
});

it('reads /proc/diskstats', () => {
  expect(parseDiskStats('   8      16 sdb 1 9 1 9 2 9 8 9 0 9 9\n')).toEqual([{ ...disk, path: '/dev/sdb' }]);
});
