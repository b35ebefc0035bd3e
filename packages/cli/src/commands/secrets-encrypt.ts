import { openCluster } from '../clusters/open.ts';
import type { CommandDefinition } from '../context/context.ts';
import { clusterCommand } from './options.ts';

/** `wherry secrets-encrypt`: the key of `wherry up --secrets-encryption`. */
export const secretsEncryptCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('secrets-encrypt').description('show and rotate the key that encrypts Secrets at rest');
  clusterCommand(group, 'status', 'show whether Secrets are encrypted, and with which keys').action((_, command) =>
    openCluster(context, command).showEncryption(),
  );
  clusterCommand(group, 'rotate-keys', 'make a new key, rewrite every Secret with it, and remove the old keys')
    .alias('rotate')
    .action((_, command) => openCluster(context, command).rotateEncryptionKeys());
};
