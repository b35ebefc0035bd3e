// The machines that `wherry up` makes: anchor containers or, for the hollow runtime, the kubelets' folders.
import { once } from 'node:events';
import { readdir } from 'node:fs/promises';
import { get, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import type { ListMachines } from './machines.ts';

const TIMEOUT_MS = 10_000;

interface Container {
  readonly State: string;
  readonly Labels: Readonly<Record<string, string>>;
  readonly NetworkSettings: {
    readonly Networks: Readonly<Record<string, { readonly IPAMConfig: Readonly<Record<string, string>> | null }>>;
  };
}

export const listMachines: ListMachines = async (source, cluster, signal) => {
  if (source.startsWith('/')) {
    const folders = await readdir(source);
    return folders.map((name) => ({ name, addresses: ['127.0.0.1'], isStopped: false }));
  }
  const anchors = await listAnchors(source, cluster, AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]));
  return anchors.map((anchor) => ({
    name: anchor.Labels['io.wherry.node'] ?? '',
    addresses: fixedAddresses(anchor),
    isStopped: anchor.State === 'exited' || anchor.State === 'created',
  }));
};

/** The addresses that a container keeps while it is stopped. */
function fixedAddresses({ NetworkSettings }: Container): readonly string[] {
  const addresses: string[] = [];
  for (const { IPAMConfig: config } of Object.values(NetworkSettings.Networks)) {
    if (config?.['IPv4Address']) {
      addresses.push(config['IPv4Address']);
    }
    if (config?.['IPv6Address']) {
      addresses.push(config['IPv6Address']);
    }
  }
  return addresses;
}

async function listAnchors(engine: string, cluster: string, signal: AbortSignal): Promise<readonly Container[]> {
  const filters = JSON.stringify({ label: [`io.wherry.cluster=${cluster}`, 'io.wherry.role=anchor'] });
  const path = `/containers/json?${new URLSearchParams({ all: 'true', filters })}`;
  const request = engine.startsWith('unix://')
    ? get({ socketPath: engine.slice('unix://'.length), path, signal })
    : get(new URL(path, engine.replace(/^tcp:/, 'http:')), { signal });
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  const body = await text(response);
  if (response.statusCode !== 200) {
    throw new Error(`Cannot list the containers of ${engine}: ${body.trim()}`);
  }
  return JSON.parse(body);
}
