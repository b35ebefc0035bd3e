// Importing this makes node:child_process refuse the host's programs, which code can find without the inherited PATH.
import childProcess from 'node:child_process';
import { realpathSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { findProgram } from '../../../packages/daemon/src/host/find-program.ts';
import { repository } from '../repository.ts';

/** macOS has no /proc, so Wherry reads processes with its `ps`. */
const programs = [process.execPath, '/bin/sh', ...(process.platform === 'darwin' ? ['/bin/ps'] : [])];
const allowed = [...programs, repository, `${repository}/node_modules`, tmpdir()].map((path) => realpathSync(path));
const refusals: string[] = [];

/** The refusals since the last call. The code under test may have caught their errors. */
export const takeRefusals = (): readonly string[] => refusals.splice(0);

function check(program: string, environment: NodeJS.ProcessEnv | null | undefined): void {
  const found = findProgram(program, environment ?? process.env);
  if (found === undefined) {
    return;
  }
  const path = realpathSync(found);
  if (allowed.some((place) => path === place || path.startsWith(`${place}/`))) {
    return;
  }
  const message = `${found} is a program of the host: a test that needs it belongs in a *.host.test.ts`;
  refusals.push(message);
  throw new Error(message);
}

for (const name of ['spawnSync', 'execFileSync']) {
  const original = childProcess[name];
  childProcess[name] = (program: string, ...rest) => {
    check(program, rest.at(-1)?.env);
    return original(program, ...rest);
  };
}

// All asynchronous functions of the module call this method.
const { prototype } = childProcess.ChildProcess;
const { spawn } = prototype;
prototype.spawn = function (options) {
  check(options.file, options.env);
  return spawn.call(this, options);
};
syncBuiltinESMExports();
