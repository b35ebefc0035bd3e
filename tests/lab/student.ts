import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { eventually } from '../harness/eventually.ts';
import { repository } from '../harness/repository.ts';
import { run } from '../harness/run.ts';
import { testFolder } from '../harness/test-folder.ts';

/** Plays challenges from a shell in the checkout, with a WHERRY_HOME of its own. */
export class Student {
  readonly home: string;
  /** The line that `start` printed. */
  #exports = '';

  constructor(name: string) {
    this.home = testFolder(name);
  }

  /** Runs a script in a new shell, which is not pointed at any cluster. */
  shell(script: string) {
    const environment = { WHERRY_HOME: this.home, WHERRY_TIMEOUT: '2m', KUBECONFIG: undefined };
    return run('sh', ['-ec', script], { environment, cwd: repository, timeoutMs: 300_000 });
  }

  challenge(words: string) {
    return this.shell(`./wherry lab challenge ${words}`);
  }

  /**
   * Runs a script that must succeed against the challenge's cluster.
   * @returns its output
   */
  async types(script: string): Promise<string> {
    const { code, stdout, stderr } = await this.shell(`${this.#exports}\nwherry() { ./wherry "$@"; }\n${script}`);
    expect(code, `${script}\n${stdout}${stderr}`).toBe(0);
    return stdout;
  }

  async start(words: string) {
    const started = await this.challenge(`start ${words}`);
    expect(started.code, started.stderr).toBe(0);
    this.#exports = /^export .*/m.exec(started.stdout)?.[0] ?? 'false';
    return started;
  }

  /** The check must never pass. On a busy machine an earlier symptom may show first. */
  async failsCheck(symptom: string): Promise<void> {
    for (let left = 5; ; left--) {
      const { code, stdout, stderr } = await this.challenge('check');
      expect(code, stdout + stderr).toBe(2);
      if (stdout.includes(symptom) || left === 0) {
        return expect(stdout).toContain(symptom);
      }
    }
  }

  passesCheck(): Promise<void> {
    const attempt = async () => {
      const { code, stdout, stderr } = await this.challenge('check --verbose');
      expect(code, stdout + stderr).toBe(0);
    };
    return eventually('the check passes', attempt, { timeoutMs: 120_000 });
  }

  /** Pastes the commands of `solution` into a new shell. */
  async pastesSolution(): Promise<void> {
    const { stdout } = await this.challenge('solution');
    const pasted = await this.shell(/^export .*/ms.exec(stdout)?.[0] ?? 'false');
    expect(pasted.code, stdout + pasted.stdout + pasted.stderr).toBe(0);
  }

  /** Removes all clusters, also those of a run that was killed. */
  async cleanUp(): Promise<void> {
    for (const name of existsSync(this.home) ? readdirSync(this.home) : []) {
      if (existsSync(join(this.home, name, 'cluster.json'))) {
        await this.shell(`./wherry down --delete --name ${name}`);
      }
    }
    rmSync(this.home, { recursive: true, force: true });
  }
}
