// Upstream: SourceIPs in k8s.io/apimachinery/pkg/util/net/http.go.
import { parseIp } from '@wherry/formats';
import type { ApiRequest } from './exchange.ts';

/** The client's address, and then those of its proxies. Only the last is certain: a client can write the headers. */
export function sourceIps(request: ApiRequest): readonly string[] {
  const claimed = [...(request.header('x-forwarded-for')?.split(',') ?? []), request.header('x-real-ip') ?? ''];
  const valid = [...new Set(claimed.map((text) => text.trim()))].filter((text) => parseIp(text) !== undefined);
  return valid.at(-1) === request.peer.address ? valid : [...valid, request.peer.address];
}
