// Loaded lazily, because the library is slow to load. It needs reflection metadata, which must be installed first.
import 'reflect-metadata';
import { Pkcs10CertificateRequest } from '@peculiar/x509';

/** Decodes a DER PKCS#10 request. */
export function decodeRequest(der: Uint8Array): Pkcs10CertificateRequest {
  // The library would take bytes that do not start with a SEQUENCE for PEM, hex or base64 text, and decode them again.
  if (der[0] !== 0x30) throw new Error("asn1: structure error: tags don't match");
  return new Pkcs10CertificateRequest(new Uint8Array(der));
}
