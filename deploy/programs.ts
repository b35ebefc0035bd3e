// Writes what the image holds in /opt/wherry: a release, and in its bin/ the pinned Node.js and the wherry command.
import { cp, mkdir, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { writeRelease } from '../packages/cli/src/bundles/release.ts';
import { nodeForImages } from '../packages/cli/src/host/pinned-node.ts';

const out = process.argv[2];
if (out === undefined) throw new Error('Say where to put the programs: programs.ts <folder>');

await writeRelease(dirname(import.meta.dirname), out);
await mkdir(join(out, 'bin'), { recursive: true });
await cp(nodeForImages({ node: process.execPath, environment: process.env }), join(out, 'bin', 'node'));
await symlink('../wherry', join(out, 'bin', 'wherry'));
