// What upstream's router answers before it knows what a request is about: its details are there, and empty.
import { StatusError } from '@wherry/api';

function refusal(reason: NonNullable<StatusError['status']['reason']>, code: number, message: string): StatusError {
  const about = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure' } as const;
  return new StatusError({ ...about, message, reason, details: {}, code });
}

export function notAllowed(): StatusError {
  return refusal('MethodNotAllowed', 405, 'the server does not allow this method on the requested resource');
}

export function pageNotFound(): StatusError {
  return refusal('NotFound', 404, 'the server could not find the requested resource');
}

/** A body of a type that the path takes in no case. */
export function unknownBodyType(): StatusError {
  return refusal('UnsupportedMediaType', 415, '415: Unsupported Media Type');
}

/** @param types all that the path can answer with */
export function noSuchRepresentation(types: readonly string[]): StatusError {
  return refusal('NotAcceptable', 406, `406: Not Acceptable\n\nAvailable representations: ${types.join(', ')}`);
}
