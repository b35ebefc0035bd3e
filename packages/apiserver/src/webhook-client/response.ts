// Reads a webhook's HTTP response, with client-go's messages for errors.

import type { Status } from '@wherry/api';
import { jsonSyntaxProblem, parseJson } from '@wherry/formats';
import { genericStatus } from '../proxying/generic-status.ts';
import { type BackendResponse, readBodyText } from '../proxying/outbound.ts';
import { noObjectText } from './review-type.ts';

/** The server returned an error status or an unusable body. */
export class ResponseError extends Error {
  override readonly name = 'ResponseError';
  readonly code: number;
  /** The delay that the response's Retry-After header asks for. */
  retryAfterMs: number | undefined;

  constructor(message: string, code: number) {
    super(message);
    this.code = code;
  }
}

/** How much of an error body upstream quotes. */
const SHOWN_CHARACTERS_MAX = 2_048;

/** @throws ResponseError; Error when the connection fails or the body is too long */
export async function readResponse(
  response: BackendResponse,
  bytesMax: number,
  onText?: (text: string) => void,
): Promise<unknown> {
  const text = await readBodyText(response, bytesMax);
  const status = response.statusCode ?? 0;
  const type = response.headers['content-type'] ?? '';
  if (status < 200 || status > 206) {
    const seconds = /^\d+$/.exec(response.headers['retry-after'] ?? '')?.[0];
    throw Object.assign(statusError(status, text, type), seconds && { retryAfterMs: Number(seconds) * 1000 });
  }
  onText?.(text);
  if (text === '') {
    throw new ResponseError(`0-length response with status code: ${status} and content type: ${type}`, 503);
  }
  try {
    return parseJson(text);
  } catch (cause) {
    throw new ResponseError(syntaxText(text, cause), 503);
  }
}

function syntaxText(text: string, cause: unknown): string {
  // Upstream parses a body that is not JSON as YAML, which yields a string.
  if (!/^\s*[{["]/.test(text)) {
    return noObjectText('string');
  }
  return `couldn't get version/kind; json parse error: ${jsonSyntaxProblem(text) ?? String(cause)}`;
}

function statusError(code: number, body: string, type: string): ResponseError {
  const status = parseStatus(body);
  if (status !== undefined) {
    return new ResponseError(status.message ?? 'unknown', status.code ?? code);
  }
  const serverText = type === '' || type.startsWith('text/') ? body.slice(0, SHOWN_CHARACTERS_MAX).trim() : 'unknown';
  return new ResponseError(genericStatus(code, serverText).message, code);
}

function parseStatus(body: string): Status | undefined {
  if (!body.startsWith('{')) {
    return undefined;
  }
  try {
    const value = parseJson(body) as Status;
    return value.kind === 'Status' && value.status === 'Failure' ? value : undefined;
  } catch {
    return undefined;
  }
}
