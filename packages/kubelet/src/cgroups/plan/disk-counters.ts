// Parsers for the files that count the reads and writes of block devices.

export interface DiskCounters {
  /** `major:minor` */
  readonly device: string;
  readonly reads: number;
  readonly writes: number;
  readonly readBytes: number;
  readonly writtenBytes: number;
}

/** /proc/diskstats counts in these units, whatever the device's own sector size is. */
const SECTOR_BYTES = 512;

/**
 * @param operations `blkio.throttle.io_serviced_recursive`
 * @param bytes `blkio.throttle.io_service_bytes_recursive`
 */
export function parseDisksV1(operations: string, bytes: string): readonly DiskCounters[] {
  return [...operations.matchAll(/^(\d+:\d+) Read /gm)].map(([, device = '']) => {
    const [read, written] = ['Read', 'Write'].map((kind) => new RegExp(`^${device} ${kind} (\\d+)`, 'm'));
    const number = (pattern: RegExp | undefined, text: string) => Number(pattern?.exec(text)?.[1] ?? 0);
    const counts = { reads: number(read, operations), writes: number(written, operations) };
    return { device, ...counts, readBytes: number(read, bytes), writtenBytes: number(written, bytes) };
  });
}

/** @param stat `io.stat` */
export function parseDisksV2(stat: string): readonly DiskCounters[] {
  // The kernel prints a device without counters on the line of the next.
  return [...stat.matchAll(/(\d+:\d+) rbytes=(\d+) wbytes=(\d+) rios=(\d+) wios=(\d+)/g)].map(
    ([, device = '', ...rest]) => {
      const [readBytes = 0, writtenBytes = 0, reads = 0, writes = 0] = rest.map(Number);
      return { device, reads, writes, readBytes, writtenBytes };
    },
  );
}

/** @param stats `/proc/diskstats` */
export function parseDiskStats(stats: string): readonly (DiskCounters & { readonly path: string })[] {
  return [...stats.matchAll(/^ *(\d+) +(\d+) (\S+) (.*)$/gm)].map(([, major, minor, name, rest = '']) => {
    const [reads = 0, , read = 0, , writes = 0, , written = 0] = rest.split(' ').map(Number);
    const bytes = { readBytes: read * SECTOR_BYTES, writtenBytes: written * SECTOR_BYTES };
    return { device: `${major}:${minor}`, path: `/dev/${name}`, reads, writes, ...bytes };
  });
}
