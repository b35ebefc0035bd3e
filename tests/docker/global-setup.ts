import { rmSync } from 'node:fs';
import { succeed } from '../harness/run.ts';
import { cluster } from './shared-cluster.ts';

/** Without an engine, and with none to be had, `up` fails here and so do all tests: nothing is skipped. */
export default async function setUp(): Promise<() => Promise<void>> {
  process.stdout.write(await cluster.up());
  await removeKubeletTestPods();
  return async () => {
    await cluster.down();
    // Ends only an engine that wherry itself started.
    await cluster.wherryOk(['engine', 'stop']);
    rmSync(cluster.home, { recursive: true, force: true });
  };
}

/** What the kubelet's own tests leave when they are killed; it holds the addresses that they need. */
async function removeKubeletTestPods(): Promise<void> {
  const ids = (await succeed('docker', ['ps', '-aq', '--filter', 'label=io.wherry.cluster=kubelet-test'])).match(
    /\w+/g,
  );
  if (ids !== null) await succeed('docker', ['rm', '--force', ...ids]);
}
