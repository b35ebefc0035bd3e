import { existsSync } from 'node:fs';
import { request } from 'node:http';
import type { Fault } from '@wherry/daemon';
import { Failure, hasCode } from '@wherry/kubectl/failure';

const ANSWER_MS_MAX = 5000;

interface Answer {
  readonly status: number;
  readonly body: { readonly id?: string; readonly message?: string };
}

/** Tells a daemon to fail. @returns the fault's id there @throws Failure when it cannot be told */
export async function injectFault(
  daemon: string,
  socket: string,
  order: { readonly fault: Fault; readonly owner: string; readonly forMs: number },
): Promise<string> {
  if (!existsSync(socket)) {
    throw new Failure(
      `Cannot break ${daemon} from inside: it runs without --enable-fault-injection. Allow it with "wherry up --enable-fault-injection"`,
    );
  }
  const { body } = await ask(socket, 'POST', '/faults', order);
  if (body.id === undefined) throw new Failure(`Cannot break ${daemon}: ${body.message}`);
  return body.id;
}

/** Ends a fault; one whose daemon has died has ended with it, and a daemon that stands still reads this when it goes on. */
export async function withdrawFault(socket: string, id: string): Promise<void> {
  try {
    await ask(socket, 'DELETE', `/faults/${id}`);
  } catch (error) {
    if (!['ENOENT', 'ECONNREFUSED', 'ECONNRESET', 'ABORT_ERR'].some((code) => hasCode(error, code))) throw error;
  }
}

function ask(socketPath: string, method: string, path: string, body?: unknown): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(ANSWER_MS_MAX);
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
          // Half an answer, from a daemon that dies.
          reject(error);
        }
      });
    });
    sent.on('error', reject);
    sent.end(body === undefined ? undefined : JSON.stringify(body));
  });
}
