// npm run generate -- <checkout of Kubernetes' source> <its release, as v1.37.3>
// Writes the API types, the field facts, the table of resources, the feature gates and the protobuf tables. See CONTRIBUTING.md.
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { extractFields } from './extract-fields.ts';
import { generatedFiles } from './files.ts';
import { withFormerVersions } from './former-versions.ts';
import { withRetiredFields } from './retired-fields.ts';

const root = resolve(import.meta.dirname, '../../..');

function generate(checkout: string, release: string): void {
  const header = `// Generated from the source of Kubernetes ${release} by \`npm run generate\`. Do not edit.`;
  const messages = withRetiredFields(withFormerVersions(extractFields(checkout)));
  const fieldsFile = join(root, '.cache/fields.json');
  write(fieldsFile, `${JSON.stringify(messages, undefined, 1)}\n`);
  console.log(`Extracted the fields of ${Object.keys(messages).length} messages to ${fieldsFile}`);

  const files = generatedFiles(checkout, release, messages);
  const output = join(root, 'packages/api/src/generated');
  rmSync(output, { recursive: true, force: true });
  for (const [name, text] of files) {
    write(join(output, name), `${header}\n${text}`);
  }
  console.log(`Wrote ${files.size} files to ${output}`);

  // Separate processes, because the second script imports what this one and the first have written.
  runScript('protobuf.ts', fieldsFile, header);
  runScript('protobuf-fixture.ts', join(checkout, 'staging/src/k8s.io/api/testdata/HEAD'), header);
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

function runScript(name: string, ...args: readonly string[]): void {
  execFileSync(process.execPath, [join(root, 'packages/apiserver/generate', name), ...args], { stdio: 'inherit' });
}

const [checkout, release = '', ...rest] = process.argv.slice(2);
try {
  if (checkout === undefined || !/^v\d+\.\d+\.\d+$/.test(release) || rest.length > 0) {
    throw new Error("Usage: npm run generate -- <Kubernetes' source> <its release, as v1.37.3>");
  }
  // npm runs scripts in the repository's root, and names the caller's directory in INIT_CWD.
  generate(resolve(process.env['INIT_CWD'] ?? '.', checkout), release);
} catch (error) {
  if (!(error instanceof Error)) {
    throw error;
  }
  console.error(error.message);
  process.exitCode = 1;
}
