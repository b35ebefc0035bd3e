import type { Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { runProgram } from '../../host/run-program.ts';
import type { OutsideProgram } from '../../official/outside-programs.ts';

/** The others take `--version`. */
const versionArguments: Readonly<Partial<Record<OutsideProgram, readonly string[]>>> = {
  kubeadm: ['version', '--output=short'],
  'kubeadm-1.37': ['version', '--output=short'],
  kubectl: ['version', '--client'],
  'kubectl-1.37': ['version', '--client'],
  coredns: ['-version'],
  helm: ['version', '--short'],
  etcdctl: ['version'],
  etcdutl: ['version'],
};

/** The first version in a program's output, such as `1.37.3`. */
export const findVersion = (output: string): string | undefined => /\d+\.\d+\.\d+/.exec(output)?.[0];

/** @throws Failure if the program prints none */
export async function versionOf(context: Context, program: OutsideProgram, file: string): Promise<string> {
  const args = versionArguments[program] ?? ['--version'];
  const version = findVersion(await runProgram(file, args, context));
  if (version === undefined) {
    throw new Failure(`"${program} ${args.join(' ')}" prints no version`);
  }
  return version;
}
