import { readlinkSync } from 'node:fs';
import { hasCode } from '@wherry/formats';
import type { RuntimeSandbox } from './plan/runtime-state.ts';

/**
 * A sandbox on the host network is not ready if the container of its virtual node has been restarted, since it is still in
 * the former network namespace.
 * @param nodePid a process in the node's namespace; undefined if the node is no container
 */
export function unlessLeftBehind(sandbox: RuntimeSandbox, nodePid: number | undefined): RuntimeSandbox {
  if (!sandbox.hostNetwork || sandbox.pid === undefined || nodePid === undefined) {
    return sandbox;
  }
  const own = namespaceOf(sandbox.pid);
  const node = namespaceOf(nodePid);
  return own === undefined || node === undefined || own === node ? sandbox : { ...sandbox, ready: false };
}

/** @returns undefined if the process has ended, or may not be looked at */
function namespaceOf(pid: number): string | undefined {
  try {
    return readlinkSync(`/proc/${pid}/ns/net`);
  } catch (error) {
    if (hasCode(error, 'ENOENT', 'ESRCH', 'EACCES')) {
      return undefined;
    }
    throw error;
  }
}
