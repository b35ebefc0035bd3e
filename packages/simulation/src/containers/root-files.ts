import type { Image } from './images.ts';
import { directory, file, Volume } from './volume.ts';

const DIRECTORIES = [
  '/etc',
  '/home',
  '/root',
  '/usr/share',
  '/var/log',
  '/var/run',
  '/var/www',
  '/run',
  '/opt',
  '/mnt',
];
/** A real image has files in these, and the simulation does not know which. */
const UNKNOWN_DIRECTORIES = [
  '/bin',
  '/sbin',
  '/lib',
  '/usr/bin',
  '/usr/sbin',
  '/usr/lib',
  '/usr/local/bin',
  '/etc/ssl',
  '/dev',
  '/proc',
  '/sys',
];
const UNKNOWN_FILES = ['/etc/passwd', '/etc/group', '/etc/os-release'];

/**
 * A container's own layer, as its image leaves it.
 * @param workingDirectory the runtime creates it
 */
export function rootFiles(image: Image, workingDirectory: string): Volume {
  const root = new Volume();
  root.set('/', { ...directory(), isUnknown: image.distribution === 'unknown' });
  for (const path of [workingDirectory, ...DIRECTORIES, ...(image.directories ?? [])]) {
    if (path !== '/') {
      root.set(path, directory());
    }
  }
  root.set('/tmp', directory(0o1777));
  for (const path of UNKNOWN_DIRECTORIES) {
    root.set(path, { ...directory(), isUnknown: true });
  }
  for (const path of UNKNOWN_FILES) {
    root.set(path, { ...file(''), isUnknown: true });
  }
  for (const [path, text] of Object.entries(image.files ?? {})) {
    root.set(path, file(text));
  }
  return root;
}
