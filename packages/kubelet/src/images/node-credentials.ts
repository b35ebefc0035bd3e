import { join } from 'node:path';
import { type Logger, readBytes } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import { credentialsIn, type PullCredential } from './plan/keyring.ts';

/** The directories that are searched, in this order. */
export interface CredentialPlaces {
  /** The kubelet's root directory. */
  readonly root: string;
  readonly working: string;
  /** Each may have a `.docker` directory. */
  readonly homes: readonly string[];
}

/** The credentials of the first file that has any. Any config.json comes before any .dockercfg. */
export async function nodeCredentials(
  { root, working, homes }: CredentialPlaces,
  logger: Logger,
): Promise<readonly PullCredential[]> {
  const dockerFolders = homes.map((home) => join(home, '.docker'));
  const configPaths = [root, working, ...dockerFolders].map((folder) => join(folder, 'config.json'));
  const legacyPaths = [root, working, ...homes].map((folder) => join(folder, '.dockercfg'));
  for (const path of [...configPaths, ...legacyPaths]) {
    const base64 = readBase64(path, logger);
    if (base64 === undefined) {
      continue;
    }
    const { credentials, isMalformed } = credentialsIn(base64);
    if (isMalformed) {
      logger.warn({ path }, 'a Docker configuration is not valid');
    }
    if (credentials.length > 0) {
      return credentials;
    }
  }
  return [];
}

function readBase64(path: string, logger: Logger): string | undefined {
  try {
    return readBytes(path).toString('base64');
  } catch (error) {
    if (!hasCode(error, 'ENOENT', 'ENOTDIR')) {
      logger.warn({ err: error, path }, 'cannot read a Docker configuration');
    }
    return undefined;
  }
}
