// Reads a webhook's HTTP response, with client-go's messages for errors.

import type { Status } from '@wherry/api';
import { jsonSyntaxProblem, parseJson } from '@wherry/formats';
import { type BackendResponse, readBodyText } from '../proxying/outbound.ts';
import { noObjectText } from './review-type.ts';

/** The server returned an error status or an unusable body. */
export class ResponseError extends Error {
  override readonly name = 'ResponseError';
  readonly code: number;
  /** From the header Retry-After. */
  retryAfterMs: number | undefined;

  constructor(message: string, code: number) {
    super(message);
    this.code = code;
  }
}

/** How much of an error body upstream quotes. */
const SHOWN_CHARACTERS_MAX = 2_048;

/** @throws ResponseError; Error when the connection fails or the body is too long */
export async function readResponse(response: BackendResponse, bytesMax: number): Promise<unknown> {
  const text = await readBodyText(response, bytesMax);
  const status = response.statusCode ?? 0;
  const type = response.headers['content-type'] ?? '';
  if (status < 200 || status > 206) {
    const seconds = /^\d+$/.exec(response.headers['retry-after'] ?? '')?.[0];
    throw Object.assign(statusError(status, text, type), seconds && { retryAfterMs: Number(seconds) * 1000 });
  }
  if (text === '') {
    throw new ResponseError(`0-length response with status code: ${status} and content type: ${type}`, status);
  }
  try {
    return parseJson(text);
  } catch (cause) {
    throw new ResponseError(syntaxText(text, cause), status);
  }
}

function syntaxText(text: string, cause: unknown): string {
  // Upstream parses a body that is not JSON as YAML, which yields a string.
  if (!/^\s*[{["]/.test(text)) return noObjectText('string');
  return `couldn't get version/kind; json parse error: ${jsonSyntaxProblem(text) ?? String(cause)}`;
}

const statusMessages: Readonly<Record<number, string>> = {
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

function statusError(code: number, body: string, type: string): ResponseError {
  const status = parseStatus(body);
  if (status !== undefined) return new ResponseError(status.message ?? 'unknown', status.code ?? code);
  const serverText = type === '' || type.startsWith('text/') ? body.slice(0, SHOWN_CHARACTERS_MAX).trim() : 'unknown';
  if (code === 403 || code === 406 || code === 415) return new ResponseError(serverText, code);
  const text =
    code >= 500
      ? `an error on the server (${JSON.stringify(serverText)}) has prevented the request from succeeding`
      : `the server responded with the status code ${code} but did not return more information`;
  return new ResponseError(statusMessages[code] ?? text, code);
}

function parseStatus(body: string): Status | undefined {
  if (!body.startsWith('{')) return undefined;
  try {
    const value = parseJson(body) as Status;
    return value.kind === 'Status' && value.status === 'Failure' ? value : undefined;
  } catch {
    return undefined;
  }
}
