// A container that only pretends to run admits whatever the API server asks it about, on any port.
import { WholeBody } from '@wherry/client';
import { formatHostPort, isObject } from '@wherry/formats';
import type { HttpService } from '../network/http.ts';

/** Only the API server's requests are sent to this address. */
export const pretendedWebhookAddress = (podIp: string): string => formatHostPort(podIp, -1);

export const isAdmissionReview = (body: string | Uint8Array): boolean =>
  Buffer.from(body).includes('"kind":"AdmissionReview"');

export const admitAll: HttpService = async ({ body = '' }) => {
  const { apiVersion, kind, request } = JSON.parse(Buffer.from(body).toString());
  const response = { uid: isObject(request) ? request['uid'] : '', allowed: true };
  const review = JSON.stringify({ apiVersion, kind, response });
  return { status: 200, headers: { 'content-type': 'application/json' }, body: new WholeBody(Buffer.from(review)) };
};
