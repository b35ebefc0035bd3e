// Parsers and printers for the formats that Kubernetes inherits from Go and from the RFCs.
//
// The problem. The libraries of JavaScript read an address, a duration or a certificate otherwise than Go does, and
// clients see the difference.
//
// The idea. Each format has one parser here, which follows Go's results and error messages.
//
// The invariant. Validation and the daemons use the same parser, so a value that the API server has accepted can be
// read later. The package is pure, and imports no other.

export * from './collections/fifo.ts';
export * from './collections/heap.ts';
export * from './collections/interner.ts';
export * from './collections/maps.ts';
export * from './collections/sized-cache.ts';
export { ScheduleError } from './cron/fields.ts';
export * from './cron/schedule.ts';
export type { Gate, GatedComponent, UpstreamGate } from './gates/gate.ts';
export { type GateName, gateTable } from './gates/gate-table.ts';
export * from './gates/gates.ts';
export { removedGates } from './gates/removed-gates.ts';
export { KUBERNETES_MINOR, RELEASED_KUBERNETES_MINOR } from './gates/version.ts';
export { describeError, explained, explaining, hasCode, messageOf } from './go/error-text.ts';
export { type Decoded, decodeStruct, hasShape, isBase64, type Shape } from './go/go-struct.ts';
export { goText } from './go/go-text.ts';
export { requestUriProblem, urlProblem } from './go/go-url.ts';
export * from './go/semver.ts';
export * from './go/type-meta.ts';
export * from './go/utf8.ts';
export { base32, base64url, constantTimeEqual } from './hash/bytes.ts';
export * from './hash/fnv.ts';
export { sha256 } from './hash/sha256.ts';
export * from './invariants/assert.ts';
export { privateCopy } from './json/deep-copy.ts';
export { withoutUndefined } from './json/defined.ts';
export { byBytes, goEscaped, goJson, withSortedKeys } from './json/go-json.ts';
export * from './json/int64.ts';
export { applyMergePatch } from './json/merge-patch.ts';
export * from './json/own-keys.ts';
export { jsonSyntaxProblem } from './json/syntax.ts';
export { hasInfinity, isList, isObject, type Json, type JsonObject, jsonEqual, omit, pick } from './json/values.ts';
export * from './net/host-port.ts';
export * from './net/http-headers.ts';
export * from './net/ip.ts';
export * from './net/ip-numbers.ts';
export * from './net/kernel-names.ts';
export { ByteReader, readFields } from './protobuf/byte-reader.ts';
export { ByteWriter } from './protobuf/byte-writer.ts';
export * from './protobuf/grpc.ts';
export { ReverseWriter } from './protobuf/reverse-writer.ts';
export { putUnsigned, VARINT_BYTES_MAX, varintLength } from './protobuf/varint.ts';
export { MalformedBytes, WireReader } from './protobuf/wire-reader.ts';
export { counted } from './text/counted.ts';
export { didYouMean, editDistance, suggest } from './text/suggest.ts';
export * from './time/age.ts';
export * from './time/backoff.ts';
export * from './time/duration.ts';
export * from './time/rfc3339.ts';
export { type AlternativeNames, hostnameProblem } from './x509/alternative-names.ts';
export { type Certificate, parseBundle, parseCertificate, parseCertificates } from './x509/certificate.ts';
export { createCertificate, createRequest, SERIAL_BYTES } from './x509/create.ts';
export { DerReader } from './x509/der-reader.ts';
export * as der from './x509/der-writer.ts';
export { extendedUsageIds, extensionIds } from './x509/extensions.ts';
export { type KeyPair, parseKeyPair } from './x509/key-pair.ts';
export {
  type CheckSignature,
  type PublicKey,
  parsePublicKey,
  rsaKeyProblem,
  type SignatureAlgorithm,
  type Signer,
  signatureProblem,
} from './x509/keys.ts';
export { decodePem, encodePem, type PemBlock } from './x509/pem.ts';
export { firstPrivateKey } from './x509/private-key.ts';
export { type CertificateRequest, parseRequest, parseRequestDer } from './x509/request.ts';
export type { Subject } from './x509/subject.ts';
export { CertificatePool, screenIntermediates, verifyCertificate } from './x509/verify.ts';
