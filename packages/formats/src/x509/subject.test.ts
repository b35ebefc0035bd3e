// The expected values are those of Go 1.25. The suite x509-oracle compares many more.
import { expect, it } from 'vitest';
import { encode, objectIdentifier, sequence, Tag, text } from './der-writer.ts';
import { encodeSubject, parseSubject } from './subject.ts';

const set = (id) => (value) =>
  encode(Tag.set, sequence(objectIdentifier(id), typeof value === 'string' ? text(Tag.utf8String, value) : value));
const CN = set('2.5.4.3');
const O = set('2.5.4.10');

it('takes the last common name, and writes only that', () => {
  const subject = parseSubject(
    sequence(CN('system:kube-controller-manager'), O('system:nodes'), CN('system:node:a')),
    'request',
  );
  expect(subject).toMatchObject({ commonName: 'system:node:a', organizations: ['system:nodes'] });
  const printable = (value) => text(Tag.printableString, value);
  expect(encodeSubject(subject)).toEqual(sequence(O(printable('system:nodes')), CN(printable('system:node:a'))));
});

it.each([
  '"system:masters"',
  'x"admin"',
  '\\admin',
  '#0c0161',
  ' a ',
  'a\0b',
  '\ufeffadmin',
  'a, O=b',
  'a\nCN=b',
  'Zoë',
])('keeps %j from a request to its certificate', (name) => {
  const requested = parseSubject(sequence(O(name), CN(name)), 'request');
  expect(parseSubject(encodeSubject(requested), 'certificate')).toMatchObject({
    commonName: name,
    organizations: [name],
  });
});

it.each([
  ['BMPString', encode(Tag.bmpString, [0, 0xe9, 0, 0])],
  ['T61String', encode(Tag.t61String, [0xe9])],
])('decodes a %s', (_, value) => {
  expect(parseSubject(sequence(CN(value)), 'certificate').commonName).toBe('é');
});

it('refuses bytes that are not UTF-8, and ignores a value that is no string only in a request', () => {
  expect(() => parseSubject(sequence(CN(encode(Tag.utf8String, [0xe9]))), 'request')).toThrow('invalid UTF-8 string');
  const octets = sequence(CN('a'), CN(text(Tag.octetString, 'b')));
  expect(parseSubject(octets, 'request').commonName).toBe('a');
  expect(() => parseSubject(octets, 'certificate')).toThrow('unsupported string type: 4');
});
