import { shellWord, standIns, type UpstreamProgram } from '@wherry/clusters/home';
import { daemonSettings, nodeFlags } from './node-flags.ts';

/**
 * The executable file that is installed under the program's name. It passes every argument on unchanged.
 * @param bundle the daemon's `main.mjs`
 */
export function standInScript(program: UpstreamProgram, node: string, bundle: string): string {
  const settings = Object.entries({ ...daemonSettings, WHERRY_STAND_IN: 'true' });
  const command = [node, ...nodeFlags(standIns[program]), bundle].map(shellWord);
  return `#!/bin/sh
# Wherry's ${program}.
export ${settings.map(([name, value]) => `${name}=${value}`).join(' ')}
exec ${command.join(' ')} "$@"
`;
}
