import { existsSync } from 'node:fs';
import type { CommandLine } from '@wherry/daemon';
import { fixedKubeletFlags } from './config/fixed-flags.ts';
import { kubeletConfigFormat } from './config-format.ts';
import { kubeletFlags } from './flags.ts';
import { checkFlags, type Flags } from './run.ts';
import { kubeletStandIn } from './stand-in.ts';

export const kubeletCommandLine: CommandLine<typeof kubeletFlags> = {
  name: 'kubelet',
  standIn: kubeletStandIn,
  flags: kubeletFlags,
  fixedFlags: fixedKubeletFlags,
  configFormat: kubeletConfigFormat,
  check: (flags, gated) => {
    const warnings = checkFlags(flags, gated);
    checkClientCa(flags);
    return warnings;
  },
};

/** Here the error gets the file that names the CA. `--check-flags` may run before the CA is written. */
function checkClientCa(flags: Flags & { readonly 'check-flags'?: boolean }): void {
  const path = flags['client-ca-file'];
  if (path === '' || flags['check-flags'] || existsSync(path)) {
    return;
  }
  throw new Error(`failed to run Kubelet: open ${path}: no such file or directory; see --client-ca-file`);
}
