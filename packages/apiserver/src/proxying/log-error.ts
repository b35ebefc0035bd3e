// Upstream: k8s.io/apiserver/pkg/registry/generic/rest/response_checker.go.
import { badRequest, internalError, StatusError } from '@wherry/api';
import { genericStatus } from './generic-status.ts';

/** The Status for a kubelet's plain-text refusal of a log request. */
export function logError(code: number, text: string, podName: string): StatusError {
  if (code === 400) {
    return badRequest(text);
  }
  if (code === 500) {
    return internalError(text);
  }
  const { reason, message } = genericStatus(code, text);
  return new StatusError({
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    // The space stands where upstream prints a verb that it does not know.
    message: `${message} ( pods/log ${podName})`,
    ...(reason === '' ? {} : { reason }),
    details: { name: podName, kind: 'pods/log' },
    code,
  });
}
