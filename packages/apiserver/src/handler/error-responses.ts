// Upstream: k8s.io/apiserver/pkg/endpoints/handlers/responsewriters/errors.go and status.go.

import { internalError, quote, StatusError } from '@wherry/api';
import { describeError, messageOf } from '@wherry/formats';
import { isPretty, negotiate, plainJson, type Representation } from '../codecs/negotiate.ts';
import { statusResponse, textResponse } from '../codecs/respond.ts';
import type { ApiRequest } from '../request/exchange.ts';
import type { Filter } from './call.ts';

const NO_STATUS = 'apiserver received an error that is not an metav1.Status';

/** Audit or authorization failed. Upstream's responsewriters.InternalError answers in plain text, without a Status. */
export class FilterError extends Error {}

/** Turns whatever the later filters or the verb throw into a response. */
export const withErrorResponses: Filter = async ({ logger }, { request, info, query, audit, signal }, next) => {
  try {
    return await next();
  } catch (error) {
    const fields = { err: error, method: request.method, path: info.path };
    if (error instanceof FilterError) {
      logger.warn(fields, 'Unhandled Error');
      const uri = request.query === '' ? request.path : `${request.path}?${request.query}`;
      return textResponse(500, `Internal Server Error: ${quote(uri)}: ${error.message}\n`);
    }
    if (!(error instanceof StatusError)) {
      logger.error(fields, 'unhandled error in request');
    } else if (error.code === 500 && !error.status.reason) {
      // Without a reason it is a `genericError`, such as one of the store.
      logger.warn({ ...fields, err: `${NO_STATUS}: ${describeError(error)}` }, 'Unhandled Error');
    } else if (error.code === 504 && (signal.aborted || error.message.includes('allotted timeout'))) {
      const cause = signal.aborted ? 'context canceled' : 'context deadline exceeded';
      logger.warn({ ...fields, err: `${NO_STATUS}: ${cause}` }, 'Unhandled Error');
    } else if (error.code >= 500) {
      logger.warn(fields, 'request failed');
    }
    const status = error instanceof StatusError ? error : internalError(messageOf(error));
    audit?.setFailure(status.status);
    return statusResponse(status, errorRepresentation(request, query));
  }
};

/** Errors use the encoding that the client accepts, and JSON if it accepts none of ours. */
export function errorRepresentation(request: ApiRequest, query: URLSearchParams): Representation {
  try {
    return negotiate(request.header('accept'), isPretty(request, query), ['object']);
  } catch {
    return plainJson;
  }
}
