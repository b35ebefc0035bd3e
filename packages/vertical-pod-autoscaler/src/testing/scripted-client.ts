import { ApiClient, type ApiRequest } from '@wherry/client';

/** A client whose responses come from a function; undefined becomes a 404. */
export function scriptedClient(answer: (method: string, path: string, body: unknown) => unknown): ApiClient {
  const request = async ({ method, path, body }: ApiRequest) => {
    const found = answer(method, path, body === undefined ? undefined : JSON.parse(String(body)));
    const text = JSON.stringify(found ?? { kind: 'Status', status: 'Failure', reason: 'NotFound', code: 404 });
    return { status: found === undefined ? 404 : 200, headers: {}, body: chunksOf(text) };
  };
  return new ApiClient({ request, close: async () => undefined });
}

async function* chunksOf(text: string): AsyncGenerator<Uint8Array> {
  yield Buffer.from(text);
}
