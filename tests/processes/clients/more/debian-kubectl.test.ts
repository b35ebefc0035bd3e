import { join } from 'node:path';
import { unpackedPackage } from '../../../harness/unpacked-package.ts';
import { testKubectl } from '../kubectl-steps.ts';

testKubectl('1.20', async () => join(await unpackedPackage('kubernetes-client', 'bookworm'), 'usr/bin/kubectl'));
testKubectl('1.32', async () => join(await unpackedPackage('kubectl', 'trixie'), 'usr/bin/kubectl'));
