// Upstream: k8s.io/apiserver/pkg/storage/continue.go.
import { badRequest, expired, type StatusError } from '@wherry/api';
import { base64url, jsonSyntaxProblem } from '@wherry/formats';

/** The position at which a paginated list continues. It is valid on any API server, also after a restart. */
export interface ContinueToken {
  /** -1 means the latest revision; such a token replaces an expired one. */
  readonly revision: number;
  /** The first key of the next page, relative to the resource's prefix. */
  readonly start: string;
}

const VERSION = 'meta.k8s.io/v1';

export function encodeContinue(token: ContinueToken): string {
  return base64url(JSON.stringify({ v: VERSION, rv: token.revision, start: token.start }));
}

/** @throws StatusError BadRequest */
export function decodeContinue(text: string): ContinueToken {
  let value: unknown;
  try {
    value = JSON.parse(Buffer.from(text, 'base64').toString());
  } catch (cause) {
    throw invalidToken(`: ${jsonSyntaxProblem(Buffer.from(text, 'base64').toString())}`, { cause });
  }
  const { v, rv, start } = (value ?? {}) as { v?: unknown; rv?: unknown; start?: unknown };
  if (v !== VERSION) {
    throw invalidToken(`: server does not recognize this encoded version ${typeof v === 'string' ? v : ''}`);
  }
  if (typeof rv !== 'number' || !Number.isSafeInteger(rv) || rv === 0) {
    throw invalidToken(`: incorrect encoded start resourceVersion (version ${VERSION})`);
  }
  if (typeof start !== 'string' || start === '') {
    throw invalidToken(`: encoded start key empty (version ${VERSION})`);
  }
  // Rejects keys that would escape the resource's prefix.
  if (!/^\/?[^/]+(\/[^/]+)*$/.test(start) || start.split('/').some((part) => part === '.' || part === '..')) {
    throw invalidToken(`: ${start}`);
  }
  return { revision: rv, start };
}

function invalidToken(detail: string, options?: ErrorOptions): StatusError {
  return badRequest(`invalid continue token: continue key is not valid${detail}`, options);
}

/** The 410 for an expired token, with a new token that continues the list inconsistently. */
export function continueExpired(start: string): StatusError {
  const error = expired(
    'The provided continue parameter is too old to display a consistent list result. You can start a new list without the continue parameter, or use the continue token in this response to retrieve the remainder of the results. Continuing with the provided token results in an inconsistent list - objects that were created, modified, or deleted between the time the first chunk was returned and now may show up in the list.',
  );
  const status = { ...error.status, metadata: { continue: encodeContinue({ revision: -1, start }) } };
  return Object.assign(error, { status });
}
