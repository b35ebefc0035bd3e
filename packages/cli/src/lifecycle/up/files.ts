// The phase of `up` that writes the cluster's folder.
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { isStoreEmpty, namesIn, removeVersioned } from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import { readIfExists } from '@wherry/pki';
import { auditPolicy, hintFor } from '@wherry/presets';
import { logPath } from '../../daemons/logs.ts';
import { manifestsFolder } from '../../specs/node-specs.ts';
import { nodeNames } from '../../state/config.ts';
import { ensureEncryptionConfig, newEncryptionKey } from '../../state/encryption-config.ts';
import { writeConfig } from '../../state/stored-config.ts';
import { setCniSample } from '../node-programs.ts';
import { reportLostConfig } from '../origins/lost-config.ts';
import { removeFolder } from '../remove-folder.ts';

import type { Plan, Startup } from './startup.ts';

/** Records the configuration, and creates the folders and files that the daemons read. */
export async function writeFiles(startup: Startup, { flags, config, recorded, isFirst }: Plan): Promise<void> {
  const { context, layout, progress, undo } = startup;
  const existing = namesIn(layout.folder);
  // An external etcd keeps what was written to it, and that needs its key.
  const isRemovable = isFirst && !(config.etcd !== undefined && config.secretsEncryption);
  undo.add('the configuration', async () => {
    if (recorded !== undefined) {
      return writeConfig(layout, recorded);
    }
    const created = isRemovable ? namesIn(layout.folder).filter((name) => !existing.includes(name)) : [];
    for (const name of created) {
      await removeFolder(context, join(layout.folder, name));
    }
    await removeVersioned(layout.config);
  });
  if (!isFirst) {
    await reportLostConfig(layout, recorded !== undefined, progress);
  }
  await writeConfig(layout, config);
  if (config.etcd === undefined && isStoreEmpty(layout) && existsSync(logPath(layout, 'apiserver-1'))) {
    progress.note(`the store has no data in ${layout.data}, and starts empty`);
  }
  await mkdir(layout.data, { recursive: true, mode: 0o700 });
  for (const node of nodeNames(config)) {
    await mkdir(manifestsFolder(layout, node), { recursive: true, mode: 0o750 });
  }
  if (!(await readIfExists(layout.auditPolicy))) {
    await writeAtomically(layout.auditPolicy, auditPolicy);
  }
  if (config.secretsEncryption) {
    await ensureEncryptionKeys(startup, isFirst);
  }
  if (flags.cni !== undefined) {
    await setCniSample(layout, config, flags.cni, (text) => progress.note(text));
  }
}

async function ensureEncryptionKeys({ context, layout, progress }: Startup, isFirst: boolean): Promise<void> {
  const keys = await ensureEncryptionConfig(layout, () => newEncryptionKey(context.random, context.clock.now()));
  if (keys === 'repaired') {
    progress.note(`${layout.encryptionConfig} is written anew from the keys that were kept`);
  }
  if (keys === 'new' && !isFirst) {
    progress.note(
      `existing Secrets are encrypted when they change, or by ${hintFor(layout, 'secrets-encrypt rotate-keys')}`,
    );
  }
}
