import type { CertificateSigningRequest } from '@wherry/api';
import { type CertificateRequest, humanDuration, messageOf, parseRequest } from '@wherry/formats';
import { CommandError } from '../errors/command-error.ts';
import { type Describer, pairsText } from './describer.ts';
import type { Outline } from './outline.ts';
import { timeText } from './times.ts';

const SERIAL_NUMBER = '2.5.4.5';
/** Maps the label of each attribute to its object identifier. */
const otherAttributes = {
  'Organizational Unit': '2.5.4.11',
  Country: '2.5.4.6',
  Locality: '2.5.4.7',
  Province: '2.5.4.8',
  StreetAddress: '2.5.4.9',
  PostalCode: '2.5.4.17',
};

/** Shows the identity that is asked for, which is what an approver has to judge. */
export const describeSigningRequest: Describer<CertificateSigningRequest> = (request, outline) => {
  const { metadata, spec } = request;
  const { subject, names } = parse(spec.request);
  outline
    .field('Name', metadata?.name)
    .field('Labels', pairsText(metadata?.labels))
    .field('Annotations', pairsText(metadata?.annotations))
    .field('CreationTimestamp', timeText(metadata?.creationTimestamp))
    .field('Requesting User', spec.username ?? '')
    .field('Signer', spec.signerName || undefined);
  if (spec.expirationSeconds !== undefined) {
    outline.field('Requested Duration', humanDuration(spec.expirationSeconds * 1000));
  }
  outline.field('Status', statusText(request)).row('Subject:');
  const inner = outline.inner('\t');
  inner
    .field('Common Name', subject.commonName)
    .field('Serial Number', subject.others?.get(SERIAL_NUMBER)?.at(-1) ?? '');
  listIfAny(inner, 'Organization', subject.organizations);
  for (const [label, id] of Object.entries(otherAttributes)) {
    listIfAny(inner, label, subject.others?.get(id));
  }
  if (Object.values(names).flat().length === 0) {
    return;
  }
  outline.row('Subject Alternative Names:');
  listIfAny(inner, 'DNS Names', names.dnsNames);
  listIfAny(inner, 'Email Addresses', names.emailAddresses);
  listIfAny(inner, 'URIs', names.uris);
  listIfAny(inner, 'IP Addresses', names.ipAddresses);
};

function parse(base64: string): CertificateRequest {
  try {
    return parseRequest(Buffer.from(base64, 'base64').toString('utf8'));
  } catch (error) {
    throw new CommandError(`Error parsing CSR: ${messageOf(error)}`);
  }
}

function listIfAny(outline: Outline, label: string, values: readonly string[] = []): void {
  if (values.length > 0) {
    outline.list(label, values);
  }
}

function statusText({ status }: CertificateSigningRequest): string {
  const types = (status?.conditions ?? []).map(({ type }) => type);
  const words = [['Denied', 'Approved'].find((type) => types.includes(type)) ?? 'Pending'];
  if (types.includes('Failed')) {
    words.push('Failed');
  }
  if (status?.certificate) {
    words.push('Issued');
  }
  return words.join(',');
}
