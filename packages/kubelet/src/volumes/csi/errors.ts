import { rpcCodeName } from '../../plugins/rpc-error.ts';

/** After these codes the driver may still be at work, or may have finished unheard. */
const uncertainCodes: ReadonlySet<string> = new Set([
  'Canceled',
  'DeadlineExceeded',
  'Unavailable',
  'ResourceExhausted',
  'Aborted',
]);

/** Whether the driver has said that a call had no effect. Upstream: pkg/volume/csi/csi_client.go, isFinalError. */
export function isFinalError(error: unknown): boolean {
  const code = rpcCodeName(error);
  return code !== undefined && !uncertainCodes.has(code);
}
