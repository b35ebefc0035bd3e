// Reads what a webhook's server answers, and tells refusals of the server as upstream's client does.
import type { IncomingMessage } from 'node:http';
import type { Status } from '@wherry/api';
import { jsonSyntaxProblem, parseJson } from '@wherry/formats';
import { noObjectText } from './review-type.ts';

/** What a server said instead of an answer. */
export class Refused extends Error {
  override readonly name = 'Refused';
  readonly code: number;

  constructor(message: string, code: number) {
    super(message);
    this.code = code;
  }
}

/** Of a text that is no answer, upstream shows as much. */
const SHOWN_CHARACTERS_MAX = 2_048;

/** @throws Refused, Error when the connection breaks or the answer is too long */
export async function readAnswer(response: IncomingMessage, bytesMax: number): Promise<unknown> {
  const text = await readText(response, bytesMax);
  const status = response.statusCode ?? 0;
  const type = response.headers['content-type'] ?? '';
  if (status < 200 || status > 206) throw refusal(status, text, type);
  if (text === '') {
    throw new Refused(`0-length response with status code: ${status} and content type: ${type}`, status);
  }
  try {
    return parseJson(text);
  } catch (cause) {
    throw new Refused(syntaxText(text, cause), status);
  }
}

function syntaxText(text: string, cause: unknown): string {
  // Upstream reads what is no JSON as YAML, and finds a text in it.
  if (!/^\s*[{["]/.test(text)) return noObjectText('string');
  return `couldn't get version/kind; json parse error: ${jsonSyntaxProblem(text) ?? String(cause)}`;
}

async function readText(response: IncomingMessage, bytesMax: number): Promise<string> {
  const chunks: Buffer[] = [];
  let sizeBytes = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    sizeBytes += chunk.length;
    if (sizeBytes > bytesMax) throw new Error(`the response is longer than ${bytesMax} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}

const texts: Readonly<Record<number, string>> = {
  400: 'the server rejected our request for an unknown reason',
  401: 'the server has asked for the client to provide credentials',
  404: 'the server could not find the requested resource',
  405: 'the server does not allow this method on the requested resource',
  409: 'the server reported a conflict',
  422: 'the server rejected our request due to an error in our request',
  429: 'the server has received too many requests and has asked us to try again later',
  503: 'the server is currently unable to handle the request',
  504: 'the server was unable to return a response in the time allotted, but may still be processing the request',
};

function refusal(code: number, body: string, type: string): Refused {
  const status = statusIn(body);
  if (status !== undefined) return new Refused(status.message ?? 'unknown', status.code ?? code);
  const said = type === '' || type.startsWith('text/') ? body.slice(0, SHOWN_CHARACTERS_MAX).trim() : 'unknown';
  if (code === 403 || code === 406 || code === 415) return new Refused(said, code);
  const text =
    code >= 500
      ? `an error on the server (${JSON.stringify(said)}) has prevented the request from succeeding`
      : `the server responded with the status code ${code} but did not return more information`;
  return new Refused(texts[code] ?? text, code);
}

function statusIn(body: string): Status | undefined {
  if (!body.startsWith('{')) return undefined;
  try {
    const value = parseJson(body) as Status;
    return value.kind === 'Status' && value.status === 'Failure' ? value : undefined;
  } catch {
    return undefined;
  }
}
