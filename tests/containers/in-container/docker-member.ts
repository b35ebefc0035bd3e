import { chownSync, mkdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { withoutUndefined } from '@wherry/formats';
import { type RunOptions, run } from '../../harness/run.ts';
import type { InstalledPackage } from '../../processes/package/installed-package.ts';

export const DOCKER_SOCKET = '/var/run/docker.sock';
/** A uid without an account: the tests add no user to the machine. */
export const USER_ID = 19_418;

/** An ordinary user who may open the engine's socket, and has Wherry from its tarball. */
export class DockerMember {
  readonly home: string;
  readonly #command: string;

  constructor({ folder, command }: Pick<InstalledPackage, 'folder' | 'command'>) {
    this.home = join(folder, 'home');
    this.#command = command;
    mkdirSync(this.home, { recursive: true });
    chownSync(this.home, USER_ID, USER_ID);
  }

  wherry(
    words: readonly string[],
    environment: RunOptions['environment'] = {},
    isMember = true,
    options: RunOptions = {},
  ) {
    const groups = isMember ? `--groups=${statSync(DOCKER_SOCKET).gid}` : '--clear-groups';
    const variables = { HOME: this.home, PATH: '/usr/bin:/bin', WHERRY_TIMEOUT: '3m', ...environment };
    const clean = [
      'env',
      '-i',
      ...Object.entries(withoutUndefined(variables)).map(([name, value]) => `${name}=${value}`),
    ];
    const user = [`--reuid=${USER_ID}`, `--regid=${USER_ID}`, groups];
    return run('setpriv', [...user, ...clean, this.#command, ...words], {
      cwd: this.home,
      timeoutMs: 280_000,
      ...options,
    });
  }

  /**
   * @param line arguments separated by spaces
   * @returns standard output
   */
  async ok(line: string, environment: Readonly<Record<string, string>> = {}): Promise<string> {
    const { code, stdout, stderr } = await this.wherry(line.split(' '), environment);
    if (code !== 0) {
      throw new Error(`wherry ${line} exited with ${code}:\n${stderr}${stdout}`);
    }
    return stdout;
  }
}
