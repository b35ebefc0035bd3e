import { shellWord } from '../host/shell-quote.ts';
import type { ProgramKind } from '../state/daemon-spec.ts';
import { daemonSettings, nodeFlags } from './node-flags.ts';

/** Upstream's programs, and the daemon that can run in the place of each. */
export const standIns = {
  etcd: 'store',
  'kube-apiserver': 'apiserver',
  'kube-scheduler': 'scheduler',
  'kube-controller-manager': 'controller-manager',
  'kube-proxy': 'proxy',
  kubelet: 'kubelet',
} as const satisfies Readonly<Record<string, ProgramKind>>;

export type UpstreamProgram = keyof typeof standIns;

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
