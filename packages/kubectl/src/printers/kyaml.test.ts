import { readYaml } from '@wherry/client';
import { expect, test } from 'vitest';
import { toKyaml } from './kyaml.ts';

const TAB = '\t';
/** As kubectl 1.34.3 prints it. */
const official = String.raw`---
{
  apiVersion: "v1",
  binaryData: {},
  data: {
    "-a": "1",
    "08": "1",
    "0x1f": "1",
    1.2.3: "1",
    "10": "",
    "1_000": "1",
    "1e3": "a${TAB}b",
    1e999: "1",
    "2020-1-2": "1",
    2020-13-45: "1",
    "9": "\
       \n\
      ",
    "Inf": "1",
    "T": "1",
    _: "1",
    "a.": "1",
    end: "\
       x\n\
      ",
    multi: "\
       a\n\
      \  b\n\
       \n\
      ${`\\${TAB}`}c \"q\" \\ <é>\_\x01\u200b\
      ",
    "tRUE": "1",
  },
  kind: "ConfigMap",
  metadata: {
    finalizers: [
      "x/y",
    ],
    labels: {
      a/b: "c",
      "n": "1",
      z: "1",
    },
    name: "k",
    ownerReferences: [{
      apiVersion: "v1",
      controller: true,
      kind: "K",
      name: "a",
      uid: "1",
    }, {
      apiVersion: "v1",
      kind: "K",
      name: "b",
      uid: "2",
    }],
  },
}
`;

test('KYAML is that of kubectl, and is read back as the same object', () => {
  const { value } = readYaml(official);
  expect(value.data.multi).toBe('a\n  b\n\n\tc "q" \\ <é>\u00a0\u0001\u200b');
  expect(toKyaml(value)).toBe(official);
});
