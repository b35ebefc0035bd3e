import { type ApiClient, readBody } from '@wherry/client';
import { parseJson } from '@wherry/formats';

/** GETs any path and parses the response, which is not checked against `T`. */
export async function getJson<T>(client: ApiClient, path: string, accept = 'application/json'): Promise<T> {
  const response = await client.raw({ method: 'GET', path, headers: { accept }, whole: true });
  return parseJson((await readBody(response)).toString('utf8')) as T;
}
