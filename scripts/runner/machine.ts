// Provides the prerequisites of the suites, each once and when the first suite needs it.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { programFile } from '../../packages/cli/src/bundles/programs.ts';
import { canInstall, install, missingPackages } from '../../tests/harness/debian.ts';
import { findKubectl, NO_KUBECTL } from '../../tests/harness/official-kubectl.ts';
import { repository } from '../../tests/harness/repository.ts';
import { succeed } from '../../tests/harness/run.ts';
import { testFolder } from '../../tests/harness/test-folder.ts';
import type { Suite } from './suite.ts';

const engineHome = testFolder('machine-engine');

export class Machine {
  readonly #wanted: readonly string[];
  #missing: Promise<readonly string[]> | undefined;
  #kubectl: Promise<string | undefined> | undefined;
  #engine: Promise<void> | undefined;

  /** @param suites their packages are installed together, when the first is needed */
  constructor(suites: readonly Suite[]) {
    this.#wanted = [...new Set(suites.flatMap(({ packages = [] }) => packages))];
  }

  /**
   * Installs packages, fetches kubectl and starts the engine.
   * @returns why the suite cannot run here, if it cannot
   */
  async prepare({ packages = [], needsKubectl, fetch }: Suite): Promise<string | undefined> {
    if (packages.length > 0) {
      this.#missing ??= installPackages(this.#wanted);
      const missing = await this.#missing;
      const further = await installPackages(packages.filter((name) => !this.#wanted.includes(name)));
      const lacking = [...missing.filter((name) => packages.includes(name)), ...further];
      if (lacking.length > 0) {
        return `it needs the programs of Debian's ${lacking.join(', ')}`;
      }
    }
    if (needsKubectl) {
      this.#kubectl ??= findKubectl();
      if ((await this.#kubectl) === undefined) {
        return NO_KUBECTL;
      }
    }
    try {
      await fetch?.();
    } catch (error) {
      return `its programs cannot be fetched: ${String(error).trim()}`;
    }
    if (!packages.includes('docker.io')) {
      return undefined;
    }
    this.#engine ??= engine('start').then((text) => {
      process.stdout.write(text);
    });
    await this.#engine;
    return undefined;
  }

  /** An engine that was running before is left running. */
  async close(): Promise<void> {
    if (this.#engine === undefined) {
      return;
    }
    await engine('stop');
    rmSync(engineHome, { recursive: true, force: true });
  }
}

/** @returns those that are still missing */
async function installPackages(names: readonly string[]): Promise<readonly string[]> {
  if (names.length === 0) {
    return [];
  }
  const missing = await missingPackages(names);
  if (missing.length === 0 || !(await canInstall())) {
    return missing;
  }
  await install(missing);
  return missingPackages(names);
}

function engine(verb: 'start' | 'stop'): Promise<string> {
  const options = { environment: { WHERRY_HOME: engineHome }, timeoutMs: 300_000 };
  return succeed('sh', [join(repository, 'wherry'), 'engine', verb, ...(verb === 'start' ? ['--yes'] : [])], options);
}

/** Otherwise each of the suites that start together would build them. */
export async function buildCommonBundles(): Promise<void> {
  const programs = ['cli', 'store', 'apiserver', 'controller-manager', 'scheduler'] as const;
  // Sources that do not compile are for the suites to report.
  await Promise.allSettled(programs.map((program) => programFile(repository, program)));
}
