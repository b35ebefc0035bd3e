import type { Context } from '@wherry/clusters/home';
import { findSystemProgram } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { runProgram } from '../host/run-program.ts';

/**
 * Runs an nft script. Ctrl-C does not interrupt it, because tables are removed after an interruption too.
 * @param pid the process in whose network namespace it runs; this one by default
 * @returns its output
 */
export async function runNft({ environment, userId }: Context, script: string, pid?: number): Promise<string> {
  const nft = findSystemProgram('nft', environment);
  if (nft === undefined) {
    throw new Failure('Network faults on a host need nft: install the package nftables');
  }
  if (userId !== 0) {
    throw new Failure('Network faults on a host need root');
  }
  const options = { environment, detached: true } as const;
  if (pid === undefined) {
    return runProgram(nft, [script], options);
  }
  return runProgram('nsenter', [`--net=/proc/${pid}/ns/net`, '--', nft, script], options);
}
