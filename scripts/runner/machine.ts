// Provides the prerequisites of the suites, once and before any of them starts.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { programFile } from '../../packages/cli/src/bundles/programs.ts';
import { canInstall, install, missingPackages } from '../../tests/harness/debian.ts';
import { findKubectl, NO_KUBECTL } from '../../tests/harness/official-kubectl.ts';
import { repository } from '../../tests/harness/repository.ts';
import { succeed } from '../../tests/harness/run.ts';
import { testFolder } from '../../tests/harness/test-folder.ts';
import type { Machine } from './schedule.ts';
import type { Suite } from './suite.ts';

const IDLE_SAMPLE_MS = 8_000;
const idleMs = (): number => cpus().reduce((total, { times }) => total + times.idle, 0);

export const thisMachine: Machine = {
  cores: availableParallelism(),
  async idleCores() {
    const beforeMs = idleMs();
    await sleep(IDLE_SAMPLE_MS, undefined, { ref: false });
    return (idleMs() - beforeMs) / IDLE_SAMPLE_MS;
  },
};

/** Installs the suites' packages and fetches kubectl. @returns for each suite that cannot run here, why not */
export async function provideFor(suites: readonly Suite[]): Promise<ReadonlyMap<Suite, string>> {
  const wanted = [...new Set(suites.flatMap(({ packages = [] }) => packages))];
  let missing = await missingPackages(wanted);
  if (missing.length > 0 && (await canInstall())) {
    await install(missing);
    missing = await missingPackages(wanted);
  } else if (wanted.length > 0) process.stdout.write('No system package will be installed.\n');
  const lacksKubectl = suites.some(({ needsKubectl }) => needsKubectl) && (await findKubectl()) === undefined;
  const obstacles = new Map<Suite, string>();
  for (const suite of suites) {
    const lacking = missing.filter((name) => suite.packages?.includes(name));
    if (lacking.length > 0) obstacles.set(suite, `it needs the programs of Debian's ${lacking.join(', ')}`);
    else if (suite.needsKubectl && lacksKubectl) obstacles.set(suite, NO_KUBECTL);
  }
  return obstacles;
}

/** Otherwise each of the suites that start together would build them. */
export async function buildCommonBundles(): Promise<void> {
  const programs = ['cli', 'store', 'apiserver', 'controller-manager', 'scheduler'] as const;
  // Sources that do not compile are for the suites to report.
  await Promise.allSettled(programs.map((program) => programFile(repository, program)));
}

/** Runs `work` with a Docker engine if a suite needs one. An engine that was running before is left running. */
export async function withEngine(suites: readonly Suite[], work: () => Promise<void>): Promise<void> {
  if (!suites.some(({ packages }) => packages?.includes('docker.io'))) return work();
  const home = testFolder('machine-engine');
  const engine = (verb: string): Promise<string> =>
    succeed('sh', [join(repository, 'wherry'), 'engine', verb], {
      environment: { WHERRY_HOME: home },
      timeoutMs: 300_000,
    });
  process.stdout.write(await engine('start'));
  try {
    await withContainerShares(work);
  } finally {
    await engine('stop');
    rmSync(home, { recursive: true, force: true });
  }
}

const CPU_CGROUP = '/sys/fs/cgroup/cpu';
const DEFAULT_SHARES = 1024;
/** About eight daemons of a cluster are busy while it starts. */
const CONTAINER_SHARES = 8 * DEFAULT_SHARES;

/**
 * Without systemd, Linux's autogroups give each daemon on the host, which has a session of its own, as much CPU time as
 * all containers together. Beside other suites a whole cluster in containers would get a fifth of a core, and lose its
 * leases. Only cgroup v1 is handled.
 */
async function withContainerShares(work: () => Promise<void>): Promise<void> {
  if (!existsSync(join(CPU_CGROUP, 'cpu.shares'))) return work();
  mkdirSync(join(CPU_CGROUP, 'docker'), { recursive: true });
  const file = join(CPU_CGROUP, 'docker', 'cpu.shares');
  const before = Number(readFileSync(file, 'utf8'));
  writeFileSync(file, String(CONTAINER_SHARES));
  try {
    await work();
  } finally {
    // A killed run leaves the raised value.
    writeFileSync(file, String(before === CONTAINER_SHARES ? DEFAULT_SHARES : before));
  }
}
