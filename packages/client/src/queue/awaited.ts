import { StatusError } from '@wherry/api';
import type { Awaited } from '@wherry/daemon';

/** A webhook's failure is an internal error of an API server that is well. */
const WEBHOOK_CONFIGURATIONS = ['mutatingwebhookconfigurations', 'validatingwebhookconfigurations'];

/**
 * What has to change before a request that failed with this error can succeed. Admission names an object only in its message.
 * @param namespace that of the request, if it has one
 * @returns undefined if the error does not tell
 */
export function awaitedAfter(error: unknown, namespace = ''): Awaited | undefined {
  if (!(error instanceof StatusError)) {
    return 'api';
  }
  const { code, message } = error;
  const quota = /exceeded quota: ([^,]+),/.exec(message)?.[1];
  if (quota !== undefined) {
    return [`resourcequotas/${namespace}/${quota}`];
  }
  const account = /error looking up service account (\S+):/.exec(message)?.[1];
  if (account !== undefined) {
    return [`serviceaccounts/${account}`];
  }
  if (message.includes('failed calling webhook') || message.includes('admission webhook')) {
    return WEBHOOK_CONFIGURATIONS;
  }
  return code >= 500 || code === 429 ? 'api' : undefined;
}
