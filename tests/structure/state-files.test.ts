import { expect, it } from 'vitest';
import { codeOnly, isTestSupport, matches, readSources, withoutComments } from './sources.ts';

/** The places that may write or rename without `writeAtomically` and `renameDurably` of @wherry/daemon, and why. */
const exceptions = {
  'daemon/src/host/state-files.ts': 'these functions',
  'daemon/src/host/log-output.ts': 'a log',
  'daemon/src/host/process-name.ts': 'a setting of the kernel',
  'daemon/src/faults/record-files.ts': 'a counter of fixed length, which is written at each hit of a fault',
  'apiserver/src/audit/audit-log.ts': 'a log',
  'cli/src/host/spawn-detached.ts': 'a log',
  'cli/src/lifecycle/restart-exited.ts': 'a log',
  'clusters/src/lab/guest/journal-file.ts': 'a log, whose reader passes over a torn line',
  'cli/src/clusters/on-host.ts': 'copies of logs',
  'kubelet/src/logs/log-copy.ts': "containers' logs",
  'kubelet/src/runtime/cri/log-rotation.ts': "containers' logs",
  'store/src/wal': "the store's log and snapshots, which are simulated with a disk of their own",
  'cli/src/bundles': 'caches and build output, made before the other packages can be loaded',
  'cli/src/engine/start-engine.ts': 'a setting of the kernel',
  'cli/src/nodes/network.ts': 'settings of the kernel',
  'cli/src/host/limit-cgroup.ts': 'settings of cgroups',
  'cli/src/faults/pod-faults.ts': 'settings of cgroups',
  'kubelet/src/cgroups': 'settings of cgroups',
  'kubelet/src/host/host-checks.ts': 'settings of the kernel',
  'kubelet/src/network/kernel-plugin.ts': 'settings of the kernel',
  'kubelet/src/assembly/real-machine.ts': 'the last pod address: a hint, of which any contents will do',
  'kubelet/src/pods': 'files that are mounted into containers, and must keep their inodes',
  'kubelet/src/volumes/atomic-writer.ts': "volumes' contents, written again after every start",
  'kubelet/src/volumes/empty-dir.ts': 'a mount point, and an empty file',
  'kubelet/src/volumes/host-path.ts': 'a mount point',
  'kubelet/src/volumes/mount': 'mount points',
  'cli/src/official/download.ts': 'a temporary file',
  'cli/src/nodes/containerd.ts': 'a temporary file',
  'kubectl/src/commands/cp': "the user's files, as tar writes them",
  'kubectl/src/machine/external-diff.ts': 'temporary files',
  'kubectl/src/session/kubeconfig-lock.ts': 'an empty lock',
  'kubectl/src/machine/editor.ts': 'a temporary file',
};

const WRITES =
  /(?<![.#\w])(?:fs\.)?(?:(?:writeFile|appendFile|copyFile|cp|rename|truncate)(?:Sync)?|createWriteStream)\(/g;
const OPENS_TO_WRITE = /\bopen(?:Sync)?\([^;]*?, (?:'[wa]x?\+?'|'r\+'|log\.flags)/g;

const writers = readSources('packages')
  .filter(({ path }) => path.includes('/src/') && !path.endsWith('.test.ts') && !isTestSupport(path))
  .filter(({ text }) => text.includes('node:fs'))
  .filter(({ text }) => codeOnly(text).match(WRITES) ?? withoutComments(text).match(OPENS_TO_WRITE))
  .map(({ path }) => path.slice('packages/'.length));

it('writes every state file through writeAtomically', () => {
  expect(writers.filter((path) => !Object.keys(exceptions).some((place) => matches(path, place)))).toEqual([]);
});

it('lists no exception that is not needed', () => {
  expect(Object.keys(exceptions).filter((place) => !writers.some((path) => matches(path, place)))).toEqual([]);
});
