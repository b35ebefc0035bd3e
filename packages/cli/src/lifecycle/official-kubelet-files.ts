// The user's configuration files for upstream's kubelet.
import { existsSync } from 'node:fs';
import { Failure } from '@wherry/kubectl/failure';
import { readConfigFiles } from '../daemons/config-files.ts';
import { fieldsOf } from '../daemons/isolation.ts';
import { isolatingFields, type OfficialKubeletInputs, usersPaths } from '../specs/official-kubelet.ts';
import type { ClusterConfig } from '../state/config.ts';
import type { ClusterLayout } from '../state/layout.ts';

export async function readUsersKubeletFiles(config: ClusterConfig): Promise<OfficialKubeletInputs['user']> {
  const { file, folder, hasAny } = usersPaths(config);
  if (!hasAny) {
    return undefined;
  }
  const fields = (await readConfigFiles(file)).flatMap(({ text }) => Object.keys(fieldsOf(text)));
  return { fields, dropIns: (await readConfigFiles(folder)).map(({ text }) => text) };
}

/**
 * @returns a warning for each field that has no effect
 * @throws Failure if a file or folder is missing
 */
export async function checkUsersKubeletFiles(config: ClusterConfig, layout: ClusterLayout): Promise<readonly string[]> {
  const { file, folder } = usersPaths(config);
  const isolating = Object.entries(isolatingFields(config.name, layout, 'node-1'));
  const warnings: string[] = [];
  for (const named of [file, folder].filter((path) => path !== '')) {
    if (!existsSync(named)) {
      throw new Failure(`Cannot configure the kubelets: ${named} does not exist. Nothing was changed`);
    }
    for (const { path, text } of await readConfigFiles(named)) {
      const fields = fieldsOf(text);
      const overridden = isolating.filter(([field, value]) => field in fields && fields[field] !== value);
      for (const [field] of overridden) {
        warnings.push(`${path}: field "${field}" has no effect: Wherry's value keeps the kubelet inside its node`);
      }
    }
  }
  return warnings;
}
