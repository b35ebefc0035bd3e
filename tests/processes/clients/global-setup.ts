import { rmSync } from 'node:fs';
import { cluster } from './shared-cluster.ts';

export default async function setUp(): Promise<() => Promise<void>> {
  await cluster.up();
  return async () => {
    await cluster.down();
    rmSync(cluster.home, { recursive: true, force: true });
  };
}
