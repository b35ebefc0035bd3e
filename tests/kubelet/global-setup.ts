import { succeed } from '../harness/run.ts';

/** What the kubelet's own tests leave when they are killed; it holds the addresses that they need. */
export default async function removeKubeletTestPods(): Promise<void> {
  const ids = (await succeed('docker', ['ps', '-aq', '--filter', 'label=io.wherry.cluster=kubelet-test'])).match(
    /\w+/g,
  );
  if (ids !== null) await succeed('docker', ['rm', '--force', ...ids]);
}
