import { startContainerd } from '../../harness/containerd.ts';
import { succeed } from '../../harness/run.ts';
import { testRuntime } from '../../harness/test-runtime.ts';

export default async function setUp(): Promise<(() => Promise<void>) | undefined> {
  await removeKubeletTestPods();
  if (testRuntime === 'docker') {
    return undefined;
  }
  const { socket, stop } = await startContainerd('kubelet-cri');
  process.env.WHERRY_TEST_CRI_SOCKET = socket;
  return stop;
}

/** Removes the pods of killed kubelet tests, which would hold addresses that the tests need. */
async function removeKubeletTestPods(): Promise<void> {
  const ids = (await succeed('docker', ['ps', '-aq', '--filter', 'label=io.wherry.cluster=kubelet-test'])).match(
    /\w+/g,
  );
  if (ids !== null) {
    await succeed('docker', ['rm', '--force', ...ids]);
  }
}
