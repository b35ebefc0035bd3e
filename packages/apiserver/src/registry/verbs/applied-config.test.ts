import { readYaml } from '@wherry/client';
import { describe, expect, it } from 'vitest';
import { plainJson } from './applied-config.ts';

describe('plainJson', () => {
  it.each([
    '{"a":{"b":[1,-2,1.0,1e3,1E+2,true,null,"yes","1.5"],"<<":{"c":{}}},"image":"web:1.42.0","time":"2026-01-05"}',
    '{\n  "a": "\\u00e9\\n\\"\\\\\\/\\b\\f",\n  "__proto__": []\n}',
  ])('reads %s as the YAML parser does', (text) => {
    expect(JSON.stringify(plainJson(text))).toBe(JSON.stringify(readYaml(text).value));
  });

  it.each([
    '{"a":1,"a":2}',
    '{"a":9007199254740993}',
    '{"a":[1e999]}',
    '{"a":-0}',
    '{"a":"\\ud83d\\ude00"}',
    '{"a":"\u0085"}',
    '{"a"\n:1}',
    '{a: 1}',
    `{"a":${'['.repeat(600)}${']'.repeat(600)}}`,
  ])('leaves %s to the YAML parser', (text) => expect(plainJson(text)).toBeUndefined());
});
