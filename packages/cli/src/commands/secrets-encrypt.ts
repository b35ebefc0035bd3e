import type { CommandDefinition } from '@wherry/clusters/home';
import { MANIFESTS } from '../clusters/on-machines.ts';
import { reachDaemons } from '../clusters/open.ts';
import { clusterCommand } from './options.ts';

const ON_MACHINES = `give --encryption-provider-config to ${MANIFESTS}/kube-apiserver.yaml`;

/** `wherry secrets-encrypt`: the key of `wherry up --secrets-encryption`. */
export const secretsEncryptCommands: CommandDefinition = (parent, context) => {
  const group = parent.command('secrets-encrypt').description('show and rotate the key that encrypts Secrets at rest');
  clusterCommand(group, 'status', 'show whether Secrets are encrypted, and with which keys').action(
    async ({ name }, command) => {
      await reachDaemons(context, command, ON_MACHINES);
      await (await import('../pki/encryption-keys.ts')).showEncryption(context, name);
    },
  );
  clusterCommand(group, 'rotate-keys', 'make a new key, rewrite every Secret with it, and remove the old keys')
    .alias('rotate')
    .action(async ({ name }, command) => {
      await reachDaemons(context, command, ON_MACHINES);
      await (await import('../pki/encryption-keys.ts')).rotateEncryptionKeys(context, name);
    });
};
