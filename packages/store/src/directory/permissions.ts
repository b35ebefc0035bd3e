// Upstream: TouchDirAll and CheckDirPermission in go.etcd.io/etcd/client/pkg/fileutil/fileutil.go.
import { stat } from 'node:fs/promises';
import type { Logger } from '@wherry/daemon';

const PRIVATE_MODE = 0o700;
const ALL_PERMISSIONS = 0o777;

/** The data holds every Secret. As etcd, a member only warns if the folder's mode is not the one that it gives it. */
export async function checkPermissions(folder: string, logger: Logger): Promise<void> {
  const mode = (await stat(folder)).mode & ALL_PERMISSIONS;
  if (mode === PRIVATE_MODE) {
    return;
  }
  const found = `directory "${folder}" exist, but the permission is "d${modeText(mode)}"`;
  const advice = `The recommended permission is "-${modeText(PRIVATE_MODE)}" to prevent possible unprivileged access to the data`;
  logger.warn({ err: `${found}. ${advice}` }, 'check file permission');
}

function modeText(mode: number): string {
  return Array.from('rwxrwxrwx', (letter, index) => (mode & (0o400 >> index) ? letter : '-')).join('');
}
