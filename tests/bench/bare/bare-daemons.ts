import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { controlPlaneCertificates, ensureTree } from '@wherry/pki';
import { killChild } from '../../harness/child-process.ts';
import { repository } from '../../harness/repository.ts';
import { testFolder } from '../../harness/test-folder.ts';

const folder = testFolder('bench-bare');

/** @returns how long four processes of daemons.ts take until both clients have made a durable write */
export async function bareStartMs(): Promise<number> {
  const names = { ipAddresses: [], dnsNames: [], serviceIp: '10.96.0.1', clusterDomain: 'cluster.local' };
  rmSync(folder, { recursive: true, force: true });
  await ensureTree(join(folder, 'pki'), controlPlaneCertificates(names), Date.now());

  const children: ChildProcess[] = [];
  /** @returns its port */
  const start = async (role: string, upstreamPort = 0): Promise<number> => {
    const env = { ...process.env, NODE_COMPILE_CACHE: join(repository, '.cache/compile') };
    const child = fork(join(import.meta.dirname, 'daemons.ts'), [role, folder, String(upstreamPort)], { env });
    children.push(child);
    const [port] = await Promise.race([once(child, 'message'), once(child, 'exit')]);
    if (child.exitCode !== null || child.signalCode !== null) {
      throw new Error(`The bare ${role} ended`);
    }
    return port;
  };
  try {
    const startMs = performance.now();
    const serverPort = await start('apiserver', await start('store'));
    await Promise.all([start('client', serverPort), start('client', serverPort)]);
    return performance.now() - startMs;
  } finally {
    for (const child of children.toReversed()) {
      await killChild(child);
    }
    rmSync(folder, { recursive: true, force: true });
  }
}
