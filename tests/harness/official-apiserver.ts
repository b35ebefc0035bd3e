import { join } from 'node:path';
import { officialComponents } from '../../packages/cli/src/state/official.ts';
import { condaPrograms } from './conda-programs.ts';
import { pathOf } from './run.ts';

/**
 * Path of an unmodified kube-apiserver: WHERRY_KUBE_APISERVER, the machine's, or conda-forge's below `.cache` if
 * micromamba is installed. Without one, its tests are skipped.
 */
export async function officialApiServerProgram(): Promise<string | undefined> {
  const { WHERRY_KUBE_APISERVER: given } = process.env;
  if (given !== undefined) return given;
  const installed = await pathOf('kube-apiserver');
  if (installed !== undefined) return installed;
  const folder = await condaPrograms([officialComponents.apiserver.conda]);
  return folder === undefined ? undefined : join(folder, 'kube-apiserver');
}
