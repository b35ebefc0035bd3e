// Upstream: k8s.io/kubectl/pkg/cmd/config/set_cluster.go, set_credentials.go, set.go and unset.go.
import { relative, resolve } from 'node:path';
import { withoutUndefined } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { splitPair } from '../../command-line/label-pairs.ts';
import { CommandError } from '../../errors/command-error.ts';
import type { Fields } from '../../session/kubeconfig.ts';
import { pemFile, SECTIONS } from '../../session/kubeconfig.ts';
import { kubeconfigsToEdit } from '../../session/resolve-kubeconfig.ts';
import type { ConfigFlags, SetEntryFlags } from './command.ts';
import type { Section } from './config.ts';
import { changeEntry, update } from './config.ts';
import { embedded } from './kubeconfig-file.ts';

/** The fields of each section that `config set` writes. */
const PROPERTIES: Readonly<Record<Section, readonly string[]>> = {
  clusters: [
    'server',
    'tls-server-name',
    'insecure-skip-tls-verify',
    'certificate-authority',
    'certificate-authority-data',
    'proxy-url',
  ],
  users: [
    'token',
    'tokenFile',
    'client-certificate',
    'client-certificate-data',
    'client-key',
    'client-key-data',
    'as',
    'username',
    'password',
  ],
  contexts: ['cluster', 'user', 'namespace'],
};

export async function setCluster(context: Context, name: string, flags: SetEntryFlags): Promise<void> {
  const { server, tlsServerName, proxyUrl, certificateAuthority, insecureSkipTlsVerify } = flags;
  const isInsecure = insecureSkipTlsVerify === 'true';
  if (isInsecure && certificateAuthority) {
    throw new CommandError('you cannot specify a certificate authority and insecure mode at the same time');
  }
  const changesTrust = insecureSkipTlsVerify !== undefined || certificateAuthority !== undefined;
  await changeEntry(context, flags, 'clusters', name, (fields, folder) => ({
    ...fields,
    ...(server === undefined ? {} : { server, 'tls-server-name': undefined }),
    ...withoutUndefined({ 'tls-server-name': tlsServerName, 'proxy-url': proxyUrl }),
    ...(changesTrust && { 'insecure-skip-tls-verify': isInsecure }),
    ...pemField('certificate-authority', isInsecure ? '' : certificateAuthority, folder, flags),
  }));
  context.terminal.out(`Cluster "${name}" set.`);
}

export async function setCredentials(context: Context, name: string, flags: SetEntryFlags): Promise<void> {
  const {
    token,
    execCommand: command,
    execApiVersion: apiVersion,
    execArg: args,
    execInteractiveMode: interactiveMode,
  } = flags;
  const env = flags.execEnv?.map(splitPair).map(([key, value]) => ({ name: key, value }));
  await changeEntry(context, flags, 'users', name, (fields, folder) => {
    const old = (fields['exec'] ?? {}) as { readonly env?: typeof env | null };
    const others = old.env?.filter((one) => !env?.some((added) => added.name === one.name)) ?? [];
    const exec = withoutUndefined({
      command,
      apiVersion,
      // A new command does not keep the arguments of the old one.
      args: args ?? (command && null),
      interactiveMode,
      env: env && [...others, ...env],
    });
    return {
      ...fields,
      ...withoutUndefined({ token }),
      ...pemField('client-certificate', flags.clientCertificate, folder, flags),
      ...pemField('client-key', flags.clientKey, folder, flags),
      ...(Object.keys(exec).length === 0 ? {} : { exec: { env: null, provideClusterInfo: false, ...old, ...exec } }),
    };
  });
  context.terminal.out(`User "${name}" set.`);
}

/** A path below the kubeconfig's folder is stored relative to that. */
function pemField(key: string, path: string | undefined, folder: string, { embedCerts }: SetEntryFlags): Fields {
  if (!path) {
    return pemFile(key, path);
  }
  if (embedCerts === true) {
    return embedded({ [key]: path });
  }
  const below = relative(folder, path);
  return pemFile(key, below.startsWith('..') ? resolve(path) : below);
}

/** @param value undefined removes the property, which may be a whole entry. Names of entries may contain dots. */
export async function setProperty(
  context: Context,
  property: string,
  value: string | undefined,
  flags: ConfigFlags,
): Promise<void> {
  const { file, firstPath } = kubeconfigsToEdit(context, flags);
  const section = SECTIONS.find((one) => property.startsWith(`${one}.`));
  const field = section && PROPERTIES[section].find((one) => property.endsWith(`.${one}`));
  if (property === 'current-context') {
    await update(firstPath, () => ({ [property]: value ?? '' }));
  } else if (section === undefined || (field === undefined && value !== undefined)) {
    throw new CommandError(`unknown property ${property}`);
  } else {
    const name = property.slice(section.length + 1, field === undefined ? undefined : -field.length - 1);
    const isKnown = file[section]?.some((entry) => entry.name === name) === true;
    if (value === undefined && field !== undefined && !isKnown) {
      throw new CommandError(`current map key \`${name}\` is invalid`);
    }
    const parsed = field === 'insecure-skip-tls-verify' ? value === 'true' : value;
    await changeEntry(context, flags, section, name, (fields) =>
      field === undefined ? undefined : { ...fields, [field]: parsed },
    );
  }
  context.terminal.out(`Property "${property}" ${value === undefined ? 'unset' : 'set'}.`);
}
