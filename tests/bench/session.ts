import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ApiClient, createClient } from '@wherry/client';
import { Cluster, type ClusterOptions } from '../harness/cluster.ts';

const PORT = 36_515;

/** A cluster of a benchmark, and its administrator's client. */
export interface Session {
  readonly cluster: Cluster;
  readonly client: ApiClient;
}

export function benchCluster(name: string, options: Partial<ClusterOptions> = {}): Cluster {
  return new Cluster({ name: `bench-${name}`, nodes: 1, port: PORT, ...options });
}

/** Runs `work` on a new cluster, and always removes it afterwards. */
export async function withCluster<T>(cluster: Cluster, work: (session: Session) => Promise<T>): Promise<T> {
  try {
    await cluster.up();
    const client = createClient(cluster.credentials());
    try {
      return await work({ cluster, client });
    } finally {
      await client.close();
    }
  } finally {
    await remove(cluster);
  }
}

/** Retries until `attempt` succeeds: a starting server returns errors. */
export async function soon(attempt: () => Promise<unknown>, timeoutMs = 60_000): Promise<void> {
  const deadlineMs = performance.now() + timeoutMs;
  for (;;) {
    try {
      await attempt();
      return;
    } catch (error) {
      if (performance.now() > deadlineMs) {
        throw error;
      }
      await sleep(5);
    }
  }
}

/** Also stops the Docker engine if this cluster has started it, since the record of that is in its home. */
export async function remove(cluster: Cluster): Promise<void> {
  await cluster.down();
  await cluster.wherryOk(['engine', 'stop']);
  rmSync(cluster.home, { recursive: true, force: true });
}
