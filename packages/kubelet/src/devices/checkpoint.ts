// Which containers have which devices, on disk: a kubelet that starts again must not give them to others.
import { readFile, rename, writeFile } from 'node:fs/promises';

/** Pod uid → container → resource → ids. */
export type HeldDevices = Map<string, Map<string, Map<string, readonly string[]>>>;

export interface DeviceMemory {
  /** Resources that plugins have had here. */
  readonly resources: Set<string>;
  readonly pods: HeldDevices;
}

type Stored = {
  readonly resources: readonly string[];
  readonly pods: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>>>;
};

export async function readDeviceMemory(path: string): Promise<DeviceMemory> {
  let text: string;
  try {
    text = await readFile(path, 'utf8');
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') {
      return { resources: new Set(), pods: new Map() };
    }
    throw error;
  }
  const { resources, pods }: Stored = JSON.parse(text);
  const containersOf = (containers: Stored['pods'][string]) =>
    new Map(Object.entries(containers).map(([name, held]) => [name, new Map(Object.entries(held))] as const));
  return {
    resources: new Set(resources),
    pods: new Map(Object.entries(pods).map(([uid, containers]) => [uid, containersOf(containers)])),
  };
}

/** Whole or not at all. */
export async function writeDeviceMemory(path: string, { resources, pods }: DeviceMemory): Promise<void> {
  const containersOf = (containers: ReadonlyMap<string, ReadonlyMap<string, readonly string[]>>) =>
    Object.fromEntries([...containers].map(([name, held]) => [name, Object.fromEntries(held)]));
  const stored: Stored = {
    resources: [...resources],
    pods: Object.fromEntries([...pods].map(([uid, containers]) => [uid, containersOf(containers)])),
  };
  await writeFile(`${path}.new`, JSON.stringify(stored), { mode: 0o600 });
  await rename(`${path}.new`, path);
}
