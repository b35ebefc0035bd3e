import type { CustomResourceDefinition } from '@wherry/api';
import { messageOf } from '@wherry/formats';
import type { FaultRequest } from '../faults/request.ts';
import { checkResource } from '../faults/resources.ts';

/**
 * Checks a fault's resource. It asks the cluster only if no built-in resource fits, and goes on without an answer,
 * since an earlier fault may keep the API down.
 * @throws Error if the fault could never hit
 */
export async function checkResourceInCluster(
  request: FaultRequest,
  listDefinitions: () => Promise<{ readonly items: readonly CustomResourceDefinition[] }>,
  warn: (line: string) => void,
): Promise<void> {
  if (fitsBuiltIn(request)) {
    return;
  }
  const list = await listDefinitions().catch((error: unknown) => {
    warn(`Warning: cannot list the custom resources to check this fault: ${messageOf(error)}`);
    return undefined;
  });
  const unknown = checkResource(request, list?.items ?? []);
  if (unknown !== undefined && list !== undefined) {
    warn(
      `Warning: "${unknown}" is neither built in nor an installed custom resource. "fault list" shows whether the fault hits`,
    );
  }
}

function fitsBuiltIn(request: FaultRequest): boolean {
  try {
    return checkResource(request, []) === undefined;
  } catch {
    // A custom resource may have this name. If not, the second check reports the error.
    return false;
  }
}
