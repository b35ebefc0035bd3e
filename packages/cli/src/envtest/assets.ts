import { createHash } from 'node:crypto';
import { join, resolve } from 'node:path';
import { type Context, shellWord } from '@wherry/clusters/home';
import { readTextIfExists, writeAtomically } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { userCache } from '../bundles/cache-folders.ts';
import { daemonProgram } from '../daemons/start.ts';

const MARK = '# Written by "wherry envtest".';

/** The programs that envtest looks for, and the arguments of `wherry` that each stands for. */
const programs: Readonly<Record<string, readonly string[]>> = {
  etcd: ['envtest', 'etcd'],
  'kube-apiserver': ['envtest', 'kube-apiserver'],
  kubectl: [],
};

/**
 * Writes the scripts that envtest runs in the place of upstream's programs.
 * @param binDir as that of setup-envtest: the folder is made below its `k8s`, where Kubebuilder's suites look
 * @returns their folder, for KUBEBUILDER_ASSETS
 */
export async function writeAssets(context: Context, binDir: string | undefined): Promise<string> {
  const installation = createHash('sha256').update(context.root).digest('hex').slice(0, 16);
  const folder =
    binDir === undefined
      ? resolve(userCache(context.environment), 'envtest', installation)
      : resolve(binDir, 'k8s', 'wherry');
  for (const [name, args] of Object.entries(programs)) {
    const command = [join(context.root, 'wherry'), ...args].map(shellWord).join(' ');
    // Like the official kubectl, this one knows no local clusters, because the folder has none.
    const settings = name === 'kubectl' ? `export WHERRY_HOME=${shellWord(folder)} WHERRY_CLUSTER=\n` : '';
    const script = `#!/bin/sh\n${MARK}\n${settings}exec ${command} "$@"\n`;
    await replaceScript(join(folder, name), script).catch((cause: unknown) => {
      throw new Failure('Cannot make the folder for envtest (name another place with --bin-dir)', { cause });
    });
  }
  // A checkout compiles them now, and not within envtest's time limit for a start.
  await Promise.all([daemonProgram(context, 'store'), daemonProgram(context, 'apiserver')]);
  return folder;
}

async function replaceScript(path: string, script: string): Promise<void> {
  const found = await readTextIfExists(path);
  if (found && !found.includes(MARK)) {
    throw new Error(`${path} was not written by wherry`);
  }
  await writeAtomically(path, script, 0o755);
}
