import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Context } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { daemonProgram } from './start.ts';

/** See `StoreAccess.operate`. */
export async function operate<T extends object>(context: Context, request: object): Promise<T> {
  const program = await daemonProgram(context, 'store');
  const child = spawn(context.node, [program, 'operate', JSON.stringify(request)], {
    env: { ...context.environment },
    stdio: ['ignore', 'pipe', 'inherit'],
    signal: context.signal,
  });
  let out = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    out += text;
  });
  const [code] = await once(child, 'close');
  if (code !== 0) {
    throw new Failure(`The store's program ended with ${code ?? 'a signal'}`);
  }
  const result = JSON.parse(out) as T & { readonly error?: string };
  if (result.error !== undefined) {
    throw new Failure(result.error);
  }
  return result;
}
