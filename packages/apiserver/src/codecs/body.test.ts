import { describe, expect, it } from 'vitest';
import { bodyType, parseBody } from './body.ts';

describe('bodyType', () => {
  it.each([
    [undefined, 'json'],
    ['application/json; charset=utf-8', 'json'],
    ['Application/YAML', 'yaml'],
    ['application/vnd.kubernetes.protobuf', 'protobuf'],
  ] as const)('%s', (contentType, expected) => {
    expect(bodyType(contentType)).toBe(expected);
  });

  it.each(['text/plain', 'application/cbor', 'application/x-www-form-urlencoded'])('refuses %s', (contentType) => {
    expect(() => bodyType(contentType)).toThrow(expect.objectContaining({ code: 415 }));
  });
});

describe('bodyType of a kind without a protobuf schema', () => {
  it('leaves protobuf out', () => {
    expect(() => bodyType('application/vnd.kubernetes.protobuf', false)).toThrow(
      'accepted media types include: application/json, application/yaml',
    );
  });
});

const anything = { group: '', version: 'v1', kind: 'ConfigMap' };

describe('parseBody', () => {
  const yaml = (text: string) => parseBody(Buffer.from(text), 'yaml', anything).value;

  it('reads YAML as upstream does', () => {
    expect(yaml('mode: 0644\non: off\nday: 2024-01-01\n')).toEqual({ mode: 420, true: false, day: '2024-01-01' });
    expect(yaml('a: 1\n---\nb: 2\n')).toEqual({ a: 1 });
    expect(yaml('')).toBe(null);
  });

  it('rejects YAML with excessive aliasing', () => {
    const lines = ['a0: &a0 [x, x, x, x, x, x, x, x, x, x]'];
    for (let level = 1; level < 9; level += 1) {
      lines.push(`a${level}: &a${level} [${Array.from({ length: 10 }, () => `*a${level - 1}`).join(', ')}]`);
    }
    expect(() => yaml(lines.join('\n'))).toThrow('document contains excessive aliasing');
  });

  it.each([
    [
      'json',
      '{"a":}',
      `the object provided is unrecognized (must be of type ConfigMap): couldn't get version/kind; json parse error: invalid character '}' looking for beginning of value ({"a":})`,
    ],
    ['json', '', 'json parse error: unexpected end of JSON input (<empty>)'],
    ['json', '[]', 'json: cannot unmarshal array into Go value of type struct { APIVersion string "json:'],
    ['json', '{"kind":1}', 'json: cannot unmarshal number into Go struct field .kind of type string ({"kind":1})'],
    [
      'yaml',
      'a: [',
      /^the object provided is unrecognized \(must be of type ConfigMap\): yaml: line 1: .*\(613a205b\)$/,
    ],
    ['json', `${'['.repeat(1_500)}${']'.repeat(1_500)}`, /nested deeper than/],
  ] as const)('refuses %s %j', (type, text, message) => {
    expect(() => parseBody(Buffer.from(text), type, anything)).toThrow(message);
  });
});
