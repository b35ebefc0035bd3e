// The environment of the suites of `npm test`, which is the same for every user.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

type Environment = Readonly<Record<string, string | undefined>>;

/** The tests' own settings, the caches in the checkout, and what Node.js may need to start. */
const KEPT = /^(WHERRY_(TEST|WRITE)_\w+|VITEST\w*|CI|NODE_(ENV|COMPILE_CACHE)|LD_LIBRARY_PATH|NIX_LD\w*)$/;
/** A socket's whole path has at most 103 bytes on macOS, whose own temporary folder takes 49. */
const SHORT_PLAIN_PATH = /^\/[\w./-]{1,48}$/;

export interface HermeticEnvironment extends Disposable {
  readonly variables: Environment;
}

/** Makes an empty home, and a PATH with only `node` and `sh`. Disposing removes them. */
export function hermeticEnvironment(inherited: Environment): HermeticEnvironment {
  const { TMPDIR: chosen = '' } = inherited;
  const temporary = SHORT_PLAIN_PATH.test(chosen) ? chosen : '/tmp';
  const folder = mkdtempSync(join(temporary, 'wherry-user-'));
  for (const name of ['bin', 'home']) {
    mkdirSync(join(folder, name));
  }
  symlinkSync(process.execPath, join(folder, 'bin/node'));
  symlinkSync('/bin/sh', join(folder, 'bin/sh'));
  return {
    variables: {
      ...Object.fromEntries(Object.entries(inherited).filter(([name]) => KEPT.test(name))),
      PATH: join(folder, 'bin'),
      HOME: join(folder, 'home'),
      TMPDIR: temporary,
      // `wherry down` looks for containers if an engine answers.
      DOCKER_HOST: `unix://${folder}/no-engine.sock`,
      NO_COLOR: '1',
      // Code that depends on these two fails for everybody: Estonian sorts z before t, and this zone is UTC+12:45.
      LANG: 'et_EE.UTF-8',
      TZ: 'Pacific/Chatham',
    },
    [Symbol.dispose]: () => rmSync(folder, { recursive: true }),
  };
}
