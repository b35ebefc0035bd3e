import { STATUS_CODES } from 'node:http';
import { proxyFromEnvironment, readBody, undiciTransport } from '@wherry/client';
import { withoutUndefined } from '@wherry/formats';
import { CommandError } from '../errors/command-error.ts';
import { describeError } from '../errors/failure.ts';

/** Go's http.Client has the same limit. */
const REDIRECTS_MAX = 10;
const redirects = [301, 302, 303, 307, 308];

type Environment = Readonly<Record<string, string | undefined>>;

/** Reads the manifest at a URL. Each address of a chain of redirects is reached through its own proxy, or directly. */
export async function download(address: string, environment: Environment): Promise<Uint8Array> {
  const failure = `unable to read URL "${address}"`;
  let url = address;
  for (let count = 0; count < REDIRECTS_MAX; count++) {
    const { status, next, body } = await get(url, environment).catch((cause: unknown) => {
      throw new CommandError(`${failure}: ${describeError(cause)}`, { cause });
    });
    if (status === 200) {
      return body;
    }
    if (next === undefined) {
      throw new CommandError(`${failure}, server reported ${status} ${STATUS_CODES[status]}`);
    }
    url = next;
  }
  throw new CommandError(`${failure}: stopped after ${REDIRECTS_MAX} redirects`);
}

async function get(url: string, environment: Environment) {
  const { origin, pathname, search } = new URL(url);
  const proxyUrl = proxyFromEnvironment(origin, environment);
  const transport = undiciTransport({ server: origin, ...withoutUndefined({ proxyUrl }) });
  try {
    const response = await transport.request({ method: 'GET', path: pathname + search, whole: true });
    const { status, headers } = response;
    const location = redirects.includes(status) ? headers['location'] : undefined;
    const next = typeof location === 'string' ? new URL(location, url).href : undefined;
    return { status, next, body: await readBody(response) };
  } finally {
    await transport.close();
  }
}
