import { existsSync } from 'node:fs';
import { request } from 'node:http';
import type { Fault } from '@wherry/daemon';
import { Failure, hasCode } from '@wherry/kubectl/failure';

const REQUEST_TIMEOUT_MS = 5000;

interface FaultResponse {
  readonly status: number;
  readonly body: { readonly id?: string; readonly message?: string };
}

/** Sends a fault to a daemon's fault injection API. @returns its ID there @throws Failure if it is rejected */
export async function injectFault(
  daemon: string,
  socket: string,
  injection: { readonly fault: Fault; readonly owner: string; readonly forMs: number },
): Promise<string> {
  if (!existsSync(socket)) {
    throw new Failure(
      `Cannot break ${daemon} from inside: it runs without --enable-fault-injection. Allow it with "wherry up --enable-fault-injection"`,
    );
  }
  const { body } = await send(socket, 'POST', '/faults', injection);
  if (body.id === undefined) throw new Failure(`Cannot break ${daemon}: ${body.message}`);
  return body.id;
}

/**
 * Removes an injected fault. It has already ended if the daemon died; a paused daemon handles the request on resume.
 */
export async function withdrawFault(socket: string, id: string): Promise<void> {
  try {
    await send(socket, 'DELETE', `/faults/${id}`);
  } catch (error) {
    if (!hasCode(error, 'ENOENT', 'ECONNREFUSED', 'ECONNRESET', 'ABORT_ERR')) throw error;
  }
}

function send(socketPath: string, method: string, path: string, body?: unknown): Promise<FaultResponse> {
  return new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
    const sent = request({ socketPath, method, path, signal }, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (chunk: string) => {
        text += chunk;
      });
      response.on('error', reject);
      response.on('end', () => {
        try {
          resolve({ status: response.statusCode ?? 0, body: JSON.parse(text) });
        } catch (error) {
          // A partial response, from a daemon that is exiting.
          reject(error);
        }
      });
    });
    sent.on('error', reject);
    sent.end(body === undefined ? undefined : JSON.stringify(body));
  });
}
