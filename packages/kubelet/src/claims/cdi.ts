// Applies the specs of the Container Device Interface (CDI) in place of a runtime that cannot.
// Format: github.com/cncf-tags/container-device-interface, SPEC.md.

import { join } from 'node:path';
import { readYaml } from '@wherry/client';
import { readBytes } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { namesIn } from '../host/files.ts';
import { realPath } from '../plugins/node-paths.ts';
import { ContainerConfigError } from '../podspec/container-config-error.ts';
import type { ContainerSpec } from '../runtime/runtime.ts';

export type ClaimedDevices = Required<Pick<ContainerSpec, 'environment' | 'mounts' | 'devices' | 'cdiDevices'>>;

interface Edits {
  readonly env?: readonly string[];
  readonly deviceNodes?: readonly { path: string; hostPath?: string; permissions?: string }[];
  readonly mounts?: readonly { hostPath: string; containerPath: string; type?: string; options?: string[] }[];
}

interface Spec {
  readonly kind?: string;
  readonly devices?: readonly { readonly name: string; readonly containerEdits?: Edits }[];
  /** Applied once if any of the spec's devices is. */
  readonly containerEdits?: Edits;
}

export interface CdiOptions {
  /** Returns a version such as `docker://20.10.24`. */
  readonly runtimeVersion: () => Promise<string>;
  readonly rootDirectory: string;
  /** A later folder takes precedence. */
  readonly folders?: readonly string[];
}

/** Each runtime has the first version that can be configured for CDI, and the first that has it by default. */
const CDI_SINCE: Readonly<Record<string, readonly [string, string]>> = {
  docker: ['25.0', '28.2'],
  containerd: ['1.7', '2.0'],
};
const APPLIED_EDITS = ['env', 'deviceNodes', 'mounts'];

/**
 * What a container needs for these CDI devices.
 * @throws ContainerConfigError if neither runtime nor kubelet can give it
 */
export async function claimedDevices(names: readonly string[], options: CdiOptions): Promise<ClaimedDevices> {
  const byRuntime = { environment: new Map(), mounts: [], devices: [], cdiDevices: names };
  if (names.length === 0) {
    return byRuntime;
  }
  const runtime = await options.runtimeVersion();
  const [kind = '', version = ''] = runtime.split(/:\/\/v?/);
  const [mayHaveCdi = true, hasCdi = true] = (CDI_SINCE[kind] ?? []).map(
    (since) => version.localeCompare(since, 'en', { numeric: true }) >= 0,
  );
  if (hasCdi) {
    return byRuntime;
  }
  try {
    return applied(await editsOf(names, options.folders), options.rootDirectory);
  } catch (error) {
    if (mayHaveCdi) {
      return byRuntime;
    }
    throw new ContainerConfigError(`${runtime} has no CDI, and the kubelet cannot stand in: ${messageOf(error)}`);
  }
}

async function editsOf(names: readonly string[], folders: readonly string[] = ['/etc/cdi', '/var/run/cdi']) {
  const known = new Map<string, readonly (Edits | undefined)[]>();
  const unreadable: string[] = [];
  for (const folder of folders) {
    for (const file of (await namesIn(folder)).filter((name) => /\.(json|yaml)$/.test(name))) {
      try {
        const spec = readYaml(readBytes(join(folder, file))).value as Spec;
        for (const { name, containerEdits } of spec.devices ?? []) {
          known.set(`${spec.kind}=${name}`, [spec.containerEdits, containerEdits]);
        }
      } catch (error) {
        // Another driver's file must not block this one's devices.
        unreadable.push(`; cannot read ${join(folder, file)}: ${messageOf(error)}`);
      }
    }
  }
  const missing = names.filter((name) => !known.has(name));
  if (missing.length > 0) {
    throw new Error(`unresolvable CDI devices ${missing.join(', ')}${unreadable.join('')}`);
  }
  return [...new Set(names.flatMap((name) => known.get(name)))].filter(
    (edits) => edits !== undefined && edits !== null,
  );
}

function applied(all: readonly Edits[], rootDirectory: string): ClaimedDevices {
  const other = all.flatMap(Object.entries).find(([name, edit]) => !APPLIED_EDITS.includes(name) && edit?.length !== 0);
  if (other !== undefined) {
    throw new Error(`the CDI spec has ${other[0]}`);
  }
  const variables = all.flatMap(({ env = [] }) => env).map((text) => text.split('='));
  return {
    environment: new Map(variables.map(([name = '', ...value]) => [name, value.join('=')])),
    mounts: all
      .flatMap(({ mounts = [] }) => mounts)
      .map(({ hostPath, containerPath, type = 'bind', options = [] }) => {
        if (type !== 'bind') {
          throw new Error(`the CDI spec has a mount of type ${type}`);
        }
        const readOnly = options.includes('ro');
        return { hostPath: realPath(hostPath, rootDirectory), containerPath, readOnly, propagation: 'private' };
      }),
    devices: all
      .flatMap(({ deviceNodes = [] }) => deviceNodes)
      .map(({ path, hostPath = path, permissions = 'rwm' }) => {
        return { hostPath, containerPath: path, readOnly: !permissions.includes('w') };
      }),
    cdiDevices: [],
  };
}
