import { tlsDefaults } from '@wherry/daemon';
import { Agent } from 'undici';
import { HEAD_BYTES_MAX } from './headers.ts';

const CONNECT_MS_MAX = 2_000;
/** This is below the 5 s idle timeout of Node.js servers, so that no request is sent on a closing connection. */
const KEEP_ALIVE_MS = 4_000;

/**
 * Creates the pool of keep-alive connections to endpoints. It has no limit of its own, since a stream holds its
 * connection while it lasts: each client connection uses one for each of its open requests.
 * @param answerMsMax the timeout for response headers
 */
export function openConnections(answerMsMax: number): Agent {
  return new Agent({
    maxHeaderSize: HEAD_BYTES_MAX,
    pipelining: 1,
    allowH2: false,
    keepAliveTimeout: KEEP_ALIVE_MS,
    headersTimeout: answerMsMax,
    // A streaming response may be idle for a long time.
    bodyTimeout: 0,
    // Backend certificates are not verified, as in other ingress controllers: they rarely name the pod's IP.
    connect: { timeout: CONNECT_MS_MAX, rejectUnauthorized: false, ...tlsDefaults() },
  });
}
