import { succeed } from '../harness/run.ts';

/** Removes the pods of killed kubelet tests, which would hold addresses that the tests need. */
export default async function removeKubeletTestPods(): Promise<void> {
  const ids = (await succeed('docker', ['ps', '-aq', '--filter', 'label=io.wherry.cluster=kubelet-test'])).match(
    /\w+/g,
  );
  if (ids !== null) await succeed('docker', ['rm', '--force', ...ids]);
}
