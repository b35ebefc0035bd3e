// Upstream: k8s.io/apimachinery/pkg/api/errors, NewGenericServerResponse.
import { quote } from '@wherry/api';

/** Each status code has a reason, and a message unless the server's own text stands for it. */
const known: Readonly<Record<number, readonly [reason: string, message?: string]>> = {
  400: ['BadRequest', 'the server rejected our request for an unknown reason'],
  401: ['Unauthorized', 'the server has asked for the client to provide credentials'],
  403: ['Forbidden'],
  404: ['NotFound', 'the server could not find the requested resource'],
  405: ['MethodNotAllowed', 'the server does not allow this method on the requested resource'],
  406: ['NotAcceptable'],
  409: ['Conflict', 'the server reported a conflict'],
  415: ['UnsupportedMediaType'],
  422: ['Invalid', 'the server rejected our request due to an error in our request'],
  429: ['TooManyRequests', 'the server has received too many requests and has asked us to try again later'],
  503: ['ServiceUnavailable', 'the server is currently unable to handle the request'],
  504: [
    'Timeout',
    'the server was unable to return a response in the time allotted, but may still be processing the request',
  ],
};

/** What Go's clients make of an error response that is not a Status. */
export function genericStatus(code: number, serverText: string): { readonly reason: string; readonly message: string } {
  const found = known[code];
  if (found !== undefined) {
    return { reason: found[0], message: found[1] ?? serverText };
  }
  if (code < 500) {
    return {
      reason: '',
      message: `the server responded with the status code ${code} but did not return more information`,
    };
  }
  const message = `an error on the server (${quote(serverText)}) has prevented the request from succeeding`;
  return { reason: 'InternalError', message };
}
