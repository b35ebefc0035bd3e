// Upstream: k8s.io/apiserver/plugin/pkg/audit/truncate.

/** @returns the event, without its objects if it is too large; undefined if it is too large even then */
export function truncateEvent(event: object, bytesMax: number | undefined): object | undefined {
  const fits = (each: object): boolean => bytesMax === undefined || Buffer.byteLength(JSON.stringify(each)) <= bytesMax;
  if (fits(event)) {
    return event;
  }
  const {
    requestObject: _request,
    responseObject: _response,
    annotations,
    ...rest
  } = event as Record<string, object | undefined>;
  const short = { ...rest, annotations: { ...annotations, 'audit.k8s.io/truncated': 'true' } };
  return fits(short) ? short : undefined;
}
