// What a machine of `up --upgradable` has in addition: Wherry as the next version of Kubernetes.
import { join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { KUBERNETES_VERSION, writeAtomically } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { runProgram } from '../../host/run-program.ts';
import { commandOf, minorOf, nextPrograms, type OutsideProgram } from '../../official/outside-programs.ts';
import { imageName } from './archived-images.ts';
import { KUBEADM_CONFIG, NEXT_VERSION_FILE, PROGRAMS, SCRIPTS } from './paths.ts';
import { versionOf } from './program-version.ts';

type Programs = ReadonlyMap<OutsideProgram, string>;

const FIRST_MINOR = `v${minorOf('previous')}`;
const NEXT_MINOR = `v${minorOf('current')}`;
/** Even with `--force`, kubeadm upgrades beyond its own minor version only to a pre-release. */
const PRE_RELEASE = `${KUBERNETES_VERSION}-rc.0`;

const nextVersion = (programs: Programs): string => (programs.has('kubeadm-1.37') ? KUBERNETES_VERSION : PRE_RELEASE);

/** @throws Failure if a program that was found has another version than that from which the upgrade begins */
export async function checkFirstVersion(context: Context, programs: Programs): Promise<void> {
  for (const program of ['kubeadm', 'kubelet', 'kube-apiserver'] as const) {
    const version = `v${await versionOf(context, program, programs.get(program) ?? program)}`;
    if (version.startsWith(`${FIRST_MINOR}.`)) {
      continue;
    }
    throw new Failure(
      `An upgradable cluster begins on ${FIRST_MINOR}, and ${program} is ${version}: take it off PATH, or name a folder with another one in --official-dir`,
    );
  }
}

/** The images of Kubernetes' own programs that an upgrade asks for. The configuration names those of etcd and CoreDNS. */
export async function nextReferences(context: Context, programs: Programs): Promise<readonly string[]> {
  const kubeadm = join(PROGRAMS, 'kubeadm');
  const output = await runProgram(kubeadm, ['config', 'images', 'list', `--config=${KUBEADM_CONFIG}`], context);
  const references = output.split('\n').filter((reference) => imageName(reference).startsWith('kube-'));
  return references.map((reference) => reference.replace(/[^:]+$/, nextVersion(programs)));
}

/** Lets apt-get replace kubeadm, kubelet and kubectl, as upstream's manual does. */
export async function installPackages(context: Context, programs: Programs): Promise<void> {
  const packages: string[] = [];
  const add = async (repository: string, program: OutsideProgram): Promise<void> => {
    const file = programs.get(program);
    if (file === undefined) {
      return;
    }
    packages.push([repository, commandOf(program), await versionOf(context, program, file), program].join());
  };
  for (const program of ['kubeadm', 'kubelet', 'kubectl'] as const) {
    await add(FIRST_MINOR, program);
  }
  for (const program of nextPrograms) {
    await add(NEXT_MINOR, program);
  }
  packages.push([NEXT_MINOR, 'kubelet', KUBERNETES_VERSION.slice(1), 'wherry-kubelet'].join());
  await runProgram(join(SCRIPTS, 'apt-repository.sh'), packages, context);
  await writeAtomically(NEXT_VERSION_FILE, `${nextVersion(programs)}\n`, 0o644);
}
