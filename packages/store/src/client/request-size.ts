import { StoreError } from '../schema/errors.ts';
import { REQUEST_BYTES_MAX, REQUEST_FRAME_BYTES_MAX } from '../schema/limits.ts';

/**
 * What no client sends, as etcd's own (MaxCallSendMsgSize). An etcd may be set to take anything below it.
 * @throws StoreError requestTooLarge
 */
export function checkSendable(sizeBytes: number): void {
  if (sizeBytes <= REQUEST_FRAME_BYTES_MAX) return;
  const detail = `trying to send message larger than max (${sizeBytes} vs. ${REQUEST_FRAME_BYTES_MAX})`;
  throw new StoreError('requestTooLarge', { message: `rpc error: code = ResourceExhausted desc = ${detail}` });
}

/**
 * What our own store would refuse. It closes a connection on an oversized frame, and all requests share that connection.
 * @throws StoreError requestTooLarge
 */
export function checkRequestSize(sizeBytes: number): void {
  checkSendable(sizeBytes);
  if (sizeBytes > REQUEST_BYTES_MAX) throw new StoreError('requestTooLarge');
}
