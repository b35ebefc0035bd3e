import { StoreError } from '../schema/errors.ts';
import { REQUEST_BYTES_MAX, REQUEST_FRAME_BYTES_MAX } from '../schema/limits.ts';

/**
 * The client-side send limit, like clientv3's MaxCallSendMsgSize. etcd can be configured to accept anything below it.
 * @throws StoreError requestTooLarge
 */
export function checkSendable(sizeBytes: number): void {
  if (sizeBytes <= REQUEST_FRAME_BYTES_MAX) {
    return;
  }
  const detail = `trying to send message larger than max (${sizeBytes} vs. ${REQUEST_FRAME_BYTES_MAX})`;
  throw new StoreError('requestTooLarge', { message: `rpc error: code = ResourceExhausted desc = ${detail}` });
}

/**
 * This store's own limit, checked before sending: an oversized frame would close the connection that all requests
 * share.
 * @throws StoreError requestTooLarge
 */
export function checkRequestSize(sizeBytes: number): void {
  checkSendable(sizeBytes);
  if (sizeBytes > REQUEST_BYTES_MAX) {
    throw new StoreError('requestTooLarge');
  }
}
