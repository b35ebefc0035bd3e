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
  const devices = [...operations.matchAll(/^(\d+:\d+) Read /gm)].map(([, device = '']) => device);
  return devices.map((device) => ({
    device,
    reads: counterV1(operations, device, 'Read'),
    writes: counterV1(operations, device, 'Write'),
    readBytes: counterV1(bytes, device, 'Read'),
    writtenBytes: counterV1(bytes, device, 'Write'),
  }));
}

/** Reads a line such as `8:0 Read 4096`. */
function counterV1(text: string, device: string, kind: 'Read' | 'Write'): number {
  const match = new RegExp(`^${device} ${kind} (\\d+)`, 'm').exec(text);
  return Number(match?.[1] ?? 0);
}

/** @param stat `io.stat` */
export function parseDisksV2(stat: string): readonly DiskCounters[] {
  // The kernel prints a device without counters on the line of the next.
  const entries = [...stat.matchAll(/(\d+:\d+) rbytes=(\d+) wbytes=(\d+) rios=(\d+) wios=(\d+)/g)];
  return entries.map(([, device = '', ...counters]) => {
    const [readBytes = 0, writtenBytes = 0, reads = 0, writes = 0] = counters.map(Number);
    return { device, reads, writes, readBytes, writtenBytes };
  });
}

/** @param stats `/proc/diskstats` */
export function parseDiskStats(stats: string): readonly (DiskCounters & { readonly path: string })[] {
  return [...stats.matchAll(/^ *(\d+) +(\d+) (\S+) (.*)$/gm)].map(([, major, minor, name, rest = '']) => {
    const [reads = 0, , readSectors = 0, , writes = 0, , writtenSectors = 0] = rest.split(' ').map(Number);
    return {
      device: `${major}:${minor}`,
      path: `/dev/${name}`,
      reads,
      writes,
      readBytes: readSectors * SECTOR_BYTES,
      writtenBytes: writtenSectors * SECTOR_BYTES,
    };
  });
}
