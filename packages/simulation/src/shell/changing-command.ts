// What a command of the terminal has read and written, from which a run can be saved as an experiment.
import type { ApiObject } from '@wherry/api';
import { type ApiRequest, type ApiResponse, decodeText, WholeBody } from '@wherry/client';
import type { Files } from '@wherry/kubectl/portable';

/** A request that has changed an object. */
interface Write {
  readonly atMs: number;
  readonly method: string;
  /** The request's path, without the query. */
  readonly path: string;
  /** `kind/name` of the object in the response. */
  readonly object: string | undefined;
}

/** This record is filled in while the command runs. */
export interface ChangingCommand {
  /** The arguments of `wherry`, beginning with the command's name. */
  readonly args: readonly string[];
  /** The texts that `-f` has given it. */
  readonly manifests: string[];
  /** The other files that it has read, by their paths. Its standard input is `-`. */
  readonly files: Map<string, string>;
  readonly writes: Write[];
  end?: { readonly atMs: number; readonly outcome: 'succeeded' | 'failed' | 'interrupted' };
}

/** @returns the same files, which note in the command what it reads */
export function notingReads(files: Files, command: ChangingCommand): Files {
  return {
    ...files,
    readFile(path) {
      const bytes = files.readFile(path);
      command.files.set(path, String(bytes));
      return bytes;
    },
    async readStdin() {
      const bytes = await files.readStdin();
      command.files.set('-', String(bytes));
      return bytes;
    },
    async readSource(...given) {
      const sources = await files.readSource(...given);
      command.manifests.push(...sources.map(([, source]) => decodeText(source)));
      return sources;
    },
  };
}

export function noteWrite(command: ChangingCommand, request: ApiRequest, response: ApiResponse, atMs: number): void {
  const { method } = request;
  const [path = '', query = ''] = request.path.split('?');
  if (method === 'GET' || response.status >= 300 || query.includes('dryRun=')) {
    return;
  }
  const { headers, body } = response;
  const isJson = headers['content-type'] === 'application/json' && body instanceof WholeBody;
  const { kind, metadata }: ApiObject = isJson ? JSON.parse(Buffer.from(body.bytes).toString()) : {};
  command.writes.push({ atMs, method, path, object: kind && `${kind}/${metadata?.name}` });
}
