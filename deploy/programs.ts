// Writes what the image holds in /opt/wherry: a release, the audit policy, and in its bin/ the pinned Node.js and the wherry command.
import { chmod, cp, mkdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { writeRelease } from '../packages/cli/src/bundles/release.ts';
import { portableNode } from '../packages/cli/src/images/portable-node.ts';
import { auditPolicy } from '../packages/presets/src/audit-policy.ts';

const out = process.argv[2];
if (out === undefined) {
  throw new Error('Say where to put the programs: programs.ts <folder>');
}

const root = dirname(import.meta.dirname);
const signal = new AbortController().signal;
await writeRelease(root, out);
await writeFile(join(out, 'audit-policy.yaml'), auditPolicy);
await chmod(join(out, 'audit-policy.yaml'), 0o644);
await mkdir(join(out, 'bin'), { recursive: true });
await cp(
  await portableNode({ root, node: process.execPath, environment: process.env, signal }),
  join(out, 'bin', 'node'),
);
await symlink('../wherry', join(out, 'bin', 'wherry'));
