import { readFile } from 'node:fs/promises';
import { ensureImages, type ImageEngine } from '@wherry/images';
import type Docker from 'dockerode';
import { ensureBusybox } from '../harness/debian.ts';

/** A busybox workload that uses no resources, so that only the orchestration is measured. */
export const sleeper = {
  image: 'wherry-bench/busybox:1',
  /** Without the trap, PID 1 would ignore SIGTERM and each stop would take the whole grace period. */
  command: ['/bin/busybox', 'sh', '-c', 'trap "exit 0" TERM; while :; do /bin/busybox sleep 3600 & wait $!; done'],
} as const;

/** Statically linked, from Debian's busybox-static. */
const BUSYBOX = '/bin/busybox';

/** Loads the benchmark's image into an engine, without a registry. */
export async function loadSleeper(docker: Docker): Promise<void> {
  await ensureBusybox();
  const content = await readFile(BUSYBOX);
  await ensureImages(docker as ImageEngine, [
    {
      reference: sleeper.image,
      contentKey: String(content.length),
      config: { Entrypoint: [], Env: ['PATH=/bin'] },
      layers: async () => [[{ kind: 'file', path: 'bin/busybox', mode: 0o755, content }]],
    },
  ]);
}
