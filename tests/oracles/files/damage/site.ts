// Runs one side's daemon of a setup, and damages its files.
import { once } from 'node:events';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '@wherry/formats';
import { killChild, spawnChild } from '../../../harness/child-process.ts';
import { freePorts } from '../../../harness/store-processes.ts';
import { until } from '../daemons.ts';
import { startMockWith } from '../mock.ts';
import type { Probe, Side } from '../subject.ts';
import type { Case } from './cases.ts';
import { applyDamage } from './damage.ts';
import { issue, trusted } from './file.ts';
import { commandOf } from './programs.ts';
import type { Place, Setup, Surroundings } from './setup.ts';
import { complaintsOf } from './signs.ts';

/** Upstream reads a token, and the configuration files that it follows, once a minute. */
const NOTICE_MS = 70_000;
const PORTS = 3;

export interface Outcome {
  /** Absent if the daemon runs. */
  readonly exitCode?: number;
  /** Absent if it has exited. */
  readonly probe?: Probe;
  /** What it has logged about the files since the damage. */
  readonly complaints: readonly string[];
}

export interface Site extends AsyncDisposable {
  run(each: Case): Promise<Outcome>;
}

export async function openSite(setup: Setup, side: Side): Promise<Site> {
  await using parts = new AsyncDisposableStack();
  const folder = mkdtempSync(join(tmpdir(), 'wherry-damage-'));
  parts.defer(() => rmSync(folder, { recursive: true }));
  chmodSync(folder, 0o755);
  const mock = parts.use(await startMockWith(issue({ name: 'mock' }, trusted), setup.answer ?? (() => 403)));
  const place = { side, folder: join(folder, 'run'), mock, ports: await freePorts(PORTS) };
  const surroundings = await setup.open(place, parts);
  const fileFlags = setup.files.flatMap(({ flag, name }) => (flag ? `--${flag}=${join(place.folder, name)}` : []));
  const command = [...(await commandOf(setup.daemon, side)), ...fileFlags, ...surroundings.flags];
  const run = (each: Case, asked: Surroundings) => runCase(setup, place, command, asked, each);
  const { prepare } = surroundings;
  if (prepare !== undefined) {
    const probe = () => prepare().then(() => ({}));
    const first = await run({ name: 'preparation', files: [] }, { ...surroundings, probe });
    if (first.exitCode !== undefined) {
      throw new Error(`${setup.name} exits: ${first.complaints.join('\n')}`);
    }
  }
  const kept = parts.move();
  return { run: (each) => run(each, surroundings), [Symbol.asyncDispose]: () => kept.disposeAsync() };
}

function fill(text: string, { folder, mock }: Place): string {
  return text.replaceAll('$FOLDER', folder).replaceAll('$MOCK', mock.url);
}

function writeFiles(setup: Setup, place: Place): void {
  rmSync(place.folder, { recursive: true, force: true });
  const intact = Object.entries({ 'trusted.crt': trusted.cert, ...setup.intact });
  for (const [name, text] of [...intact, ...setup.files.map((file) => [file.name, file.text])]) {
    const path = join(place.folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, fill(text, place));
    // A daemon that runs as `nobody` writes there too.
    chmodSync(dirname(path), 0o777);
    chmodSync(path, 0o666);
  }
}

async function runCase(
  setup: Setup,
  place: Place,
  command: readonly string[],
  { hasStarted, probe }: Surroundings,
  { name, files, damage, isWhileRunning }: Case,
): Promise<Outcome> {
  const damageFiles = (): void => {
    if (damage === undefined) {
      return;
    }
    for (const file of files) {
      applyDamage(join(place.folder, file.name), file, damage, (text) => fill(text, place));
    }
  };
  writeFiles(setup, place);
  if (!isWhileRunning) {
    damageFiles();
  }
  place.mock.disconnect();
  place.mock.forget();
  // Without Go's garbage collector a start takes less time.
  const env = { PATH: process.env['PATH'], HOME: place.folder, GOGC: 'off', GOMEMLIMIT: '512MiB' };
  const child = spawnChild(command, { cwd: place.folder, env, detached: true, stdio: ['ignore', 'ignore', 'pipe'] });
  let log = '';
  child.stderr?.on('data', (chunk: Buffer) => {
    log += chunk.toString();
  });
  const exit = new AbortController();
  const closed = once(child, 'close').then(() => exit.abort());
  const { signal } = exit;
  try {
    await until(async () => signal.aborted || (await hasStarted()));
    if (isWhileRunning) {
      await probe(signal);
      if (signal.aborted) {
        throw new Error('it has exited without damage');
      }
      // Stopped meanwhile, it cannot see a file that is half written.
      process.kill(-Number(child.pid), 'SIGSTOP');
      log = '';
      damageFiles();
      process.kill(-Number(child.pid), 'SIGCONT');
      await Promise.race([closed, sleep(NOTICE_MS)]);
    }
    const answers = signal.aborted ? undefined : await probe(signal);
    const hidden = log.replaceAll(place.folder, '$FOLDER').replaceAll(place.mock.url, '$MOCK');
    const complaints = complaintsOf(hidden, files, signal.aborted);
    return signal.aborted ? { exitCode: child.exitCode ?? -1, complaints } : { probe: answers, complaints };
  } catch (cause) {
    throw new Error(`${setup.name}, ${name}: ${messageOf(cause)}\n${log.slice(-3000)}`, { cause });
  } finally {
    await killChild(child);
    await closed;
  }
}
