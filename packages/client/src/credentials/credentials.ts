// The credentials that a user of a kubeconfig has, as they are now. A command reads them once, and a daemon follows them.
// Upstream: getUserIdentificationPartialConfig in k8s.io/client-go/tools/clientcmd.
import { explaining, messageOf, withoutUndefined } from '@wherry/formats';
import type { ClientCredentials } from '../transport/undici-transport.ts';

/** The fields of a kubeconfig's user that give credentials. Flags and other files are put into this form too. */
export interface CredentialFields {
  readonly 'client-certificate'?: string | undefined;
  readonly 'client-certificate-data'?: string | undefined;
  readonly 'client-key'?: string | undefined;
  readonly 'client-key-data'?: string | undefined;
  readonly token?: string | undefined;
  readonly tokenFile?: string | undefined;
}

export type ReadFile = (path: string) => string;

/** @throws Error that names the field whose file cannot be read */
export function readCredentials(user: CredentialFields, readFile: ReadFile): ClientCredentials {
  return withoutUndefined({ ...readPair(user, readFile), token: currentToken(user, readFile) });
}

/**
 * The token of the file. The inline one serves while the file is missing or empty.
 * @throws Error if the user names a file, and has neither
 */
function currentToken({ token, tokenFile }: CredentialFields, readFile: ReadFile): string | undefined {
  if (!tokenFile) {
    return token || undefined;
  }
  try {
    return readTokenFile(tokenFile, readFile);
  } catch (error) {
    if (!token) {
      throw error;
    }
    return token;
  }
}

/** @throws Error with client-go's message if the file is missing or empty */
export function readTokenFile(path: string, readFile: ReadFile): string {
  const token = explaining(`failed to read token file "${path}"`, () => readFile(path)).trim();
  if (token === '') {
    throw new Error(`read empty token from file "${path}"`);
  }
  return token;
}

/** @throws Error that names each file that cannot be read */
function readPair(user: CredentialFields, readFile: ReadFile): { cert?: string; key?: string } {
  if (!user['client-certificate'] && !user['client-certificate-data']) {
    return {};
  }
  const problems: string[] = [];
  const read = (field: 'client-certificate' | 'client-key', upstreamName: string): string | undefined => {
    try {
      return pemOf(upstreamName, user[`${field}-data`], user[field], readFile);
    } catch (error) {
      problems.push(`${field}: ${messageOf(error)}`);
      return undefined;
    }
  };
  const cert = read('client-certificate', 'client-cert');
  const key = read('client-key', 'client-key');
  if (problems.length > 0) {
    throw new Error(problems.join(', '));
  }
  return withoutUndefined({ cert, key });
}

/**
 * The text of a field that is given either as base64 or as a file.
 * @throws Error that names the field
 */
export function pemOf(
  field: string,
  data: string | undefined,
  path: string | undefined,
  readFile: ReadFile,
): string | undefined {
  if (data) {
    return Buffer.from(data, 'base64').toString('utf8');
  }
  if (!path) {
    return undefined;
  }
  return explaining(`unable to read ${field} ${path}`, () => readFile(path));
}
