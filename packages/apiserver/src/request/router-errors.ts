// The errors that upstream's router returns before it has found a handler. Their `details` are present but empty.
import { StatusError } from '@wherry/api';

/** Whether the answer comes before any handler, and so without the warning that a version is deprecated. */
export function isFromRouter(error: unknown): boolean {
  return error instanceof RouterError;
}

class RouterError extends StatusError {}

function routerError(reason: string, code: number, message: string, options?: ErrorOptions): StatusError {
  const typeMeta = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure' } as const;
  // A patch that does not apply has reached its handler.
  return new (code === 422 ? StatusError : RouterError)({ ...typeMeta, message, reason, details: {}, code }, options);
}

export function notAllowed(): StatusError {
  return routerError('MethodNotAllowed', 405, 'the server does not allow this method on the requested resource');
}

export function pageNotFound(): StatusError {
  return routerError('NotFound', 404, 'the server could not find the requested resource');
}

/** The path accepts no body of this content type. */
export function unknownBodyType(): StatusError {
  return routerError('UnsupportedMediaType', 415, '415: Unsupported Media Type');
}

/** @param types the media types that the path can produce */
export function noSuchRepresentation(types: readonly string[]): StatusError {
  return routerError('NotAcceptable', 406, `406: Not Acceptable\n\nAvailable representations: ${types.join(', ')}`);
}

/** A patch that does not apply. Upstream's response has the same form, and does not say why. */
export function unprocessable(cause: unknown): StatusError {
  return routerError('Invalid', 422, 'the server rejected our request due to an error in our request', { cause });
}
