// Checks the codec against upstream's test data in both directions, and writes a checksum of each kind's bytes for the unit
// tests, which do not have that data. `npm run generate` runs it with the folder of upstream's KIND.json and KIND.pb files,
// and the first line of the output.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { decodeProtobuf } from '../src/codecs/protobuf/decode.ts';
import { encodeBody } from '../src/codecs/protobuf/encode.ts';
import { messageOfKind } from '../src/codecs/protobuf/messages.ts';
import { sampleOf } from '../src/testing/sample-messages.ts';

const [, , folder, header] = process.argv;
if (folder === undefined) {
  throw new Error('The folder of upstream test data is needed');
}

const lines: string[] = [];
const problems: string[] = [];
for (const file of readdirSync(folder).filter((name) => name.endsWith('.json'))) {
  const json = JSON.parse(readFileSync(join(folder, file), 'utf8')) as Record<string, unknown>;
  const bytes = readFileSync(join(folder, file.replace(/json$/, 'pb')));
  const [, group = '', version = '', name = ''] = /^(.+)\.(v[^.]+)\.([^.]+)\.json$/.exec(file) ?? [];
  const message = messageOfKind(group === 'core' ? '' : group, version, name);
  if (message === undefined) {
    problems.push(`${file}: no such message`);
    continue;
  }
  // A WatchEvent is no object: it names no kind.
  const { apiVersion = '', kind = '', ...fields } = json;
  const named = { apiVersion: group === 'core' ? version : `${group}/${version}`, kind: name };
  const encoded = encodeBody(message, String(apiVersion), String(kind), fields);
  const decoded = decodeProtobuf(bytes, named) as object;
  if (!encoded.equals(bytes)) {
    problems.push(`${file}: other bytes`);
  }
  if (!isDeepStrictEqual({ ...named, ...decoded }, { ...named, ...json })) {
    problems.push(`${file}: other JSON`);
  }
  if (!isDeepStrictEqual(sampleOf(message), fields)) {
    problems.push(`${file}: not what the rule for samples makes`);
  }
  const checksum = createHash('sha256').update(bytes).digest('hex').slice(0, 16);
  lines.push(`  ['${named.apiVersion}', '${name}', '${checksum}'],`);
}
if (lines.length === 0) {
  problems.push("The checkout's testdata/HEAD has no pair of a .json and a .pb file");
}
if (problems.length > 0) {
  throw new Error(problems.join('\n'));
}
writeFileSync(
  new URL('../src/testing/generated/upstream-checksums.ts', import.meta.url),
  `${header}

/** Version and name of a kind, and a checksum of the bytes that upstream makes of the kind's sample. */
export const upstreamChecksums: readonly (readonly [apiVersion: string, kind: string, checksum: string])[] = [
${lines.join('\n')}
];
`,
);
process.stdout.write(`${lines.length} kinds agree with upstream, both ways\n`);
