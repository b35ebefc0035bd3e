// The user's files under upstream's kubelet: those that configure it, and those that its pods get.
import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { type ClusterLayout, containerdFiles, readRemains } from '@wherry/clusters/home';
import { isObject, type JsonObject } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import { readConfigFiles } from '../daemons/config-files.ts';
import { fieldsOf } from '../daemons/isolation.ts';
import { sharesAllFiles } from '../specs/mounts.ts';
import { isolatingFields, type OfficialKubeletInputs, usersPaths } from '../specs/official-kubelet.ts';
import { type ClusterConfig, nodeNames } from '../state/config.ts';

export async function readUsersKubeletFiles(config: ClusterConfig): Promise<OfficialKubeletInputs['user']> {
  const { file, folder, hasAny } = usersPaths(config);
  if (!hasAny) {
    return undefined;
  }
  const fields = (await readConfigFiles(file)).flatMap(({ text }) => Object.keys(fieldsOf(text)));
  return { fields, dropIns: (await readConfigFiles(folder)).map(({ text }) => text) };
}

/** The fields of a KubeletConfiguration that name what the kubelet reads. */
const pathFields = ['staticPodPath', 'resolvConf', 'tlsCertFile', 'tlsPrivateKeyFile', 'clientCAFile'];

/** The paths of the computer that the user's flags and configuration give to the kubelet. */
export async function usersKubeletPaths(config: ClusterConfig): Promise<readonly string[]> {
  const { file, folder } = usersPaths(config);
  const texts = [...(await readConfigFiles(file)), ...(await readConfigFiles(folder))].map(({ text }) => text);
  const ofFields = texts.flatMap((text) => pathsIn(fieldsOf(text)));
  const ofFlags = Object.values(config.extraFlags?.['kubelet'] ?? {}).filter((value) => /^\/./.test(value));
  // The kubelet takes a relative path as relative to its file.
  return [...ofFlags, ...ofFields.map((path) => resolve(dirname(file), path))];
}

function pathsIn(fields: JsonObject): readonly string[] {
  return Object.entries(fields).flatMap(([name, value]) => {
    if (isObject(value)) {
      return pathsIn(value);
    }
    return pathFields.includes(name) && typeof value === 'string' && value !== '' ? [value] : [];
  });
}

/**
 * Refuses to change unasked what the hostPath volumes of an existing cluster name, and to change it under running pods.
 * @param changes the values of `--mount`
 * @throws Failure
 */
export function checkOfficialMounts(
  layout: ClusterLayout,
  config: ClusterConfig,
  recorded: ClusterConfig | undefined,
  changes: readonly string[] = [],
): void {
  if (config.official?.kubelet === undefined) {
    return;
  }
  const inKubelet = config.mounts?.find(({ path }) => `${path}/`.startsWith('/var/lib/kubelet/'));
  if (inKubelet !== undefined) {
    throw new Failure(`Cannot mount a folder at ${inKubelet.path}: the official kubelet keeps its own files there`);
  }
  if (recorded === undefined) {
    return;
  }
  const hadAllFiles = sharesAllFiles(recorded.mounts) || readRemains(layout).sharesAllFiles;
  if (hadAllFiles && !sharesAllFiles(config.mounts) && !changes.includes('/-')) {
    throw new Failure(
      `The pods of cluster "${config.name}" have had all files of this computer, and their hostPath data are there. ${hintFor(layout, 'up --mount /')} keeps that, and "--mount /-" gives each node files of its own. Nothing was changed`,
    );
  }
  const isSame = hadAllFiles ? sharesAllFiles(config.mounts) : isDeepStrictEqual(recorded.mounts, config.mounts);
  // The shims of running pods stay in their mount namespace, and start those pods' containers from it.
  if (!isSame && nodeNames(recorded).some((node) => existsSync(containerdFiles(layout, node).state))) {
    throw new Failure(
      `Cannot change --mount while the official kubelet's pods run: run ${hintFor(layout, 'down')} first. Nothing was changed`,
    );
  }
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
