// Reads and checks the user's preferences. Upstream: k8s.io/kubectl/pkg/kuberc, and pkg/config for the fields.
import { existsSync, readFileSync } from 'node:fs';
import { normalize } from 'node:path';
import { decodeTypedFile, readDocuments, type Warn } from '@wherry/client';
import { type Decoded, isObject, messageOf } from '@wherry/formats';
import type { Context } from '../command-line/context.ts';
import { locateKuberc } from '../command-line/kuberc-location.ts';
import { CommandError } from '../errors/command-error.ts';

export const PREFERENCE = { apiVersion: 'kubectl.config.k8s.io/v1beta1', kind: 'Preference' } as const;
const ALPHA = { apiVersion: 'kubectl.config.k8s.io/v1alpha1', kind: 'Preference' } as const;

const options = [{ 'name!': 'string', 'default!': 'string' }] as const;
const alias = { 'name!': 'string', 'command!': 'string', prependArgs: ['string'], appendArgs: ['string'] } as const;
const shape = {
  defaults: [{ 'command!': 'string', options }],
  aliases: [{ ...alias, options }],
  credentialPluginPolicy: 'string',
  credentialPluginAllowlist: [{ name: 'string', command: 'string' }],
} as const;
const alphaShape = {
  overrides: [{ 'command!': 'string', flags: options }],
  aliases: [{ ...alias, flags: options }],
} as const;

export type Preferences = Decoded<typeof shape>;
export type OptionDefaults = Decoded<typeof options>;

/**
 * The preferences that apply to this command. A default file that cannot be read gives a warning, and none.
 * @throws CommandError if they are invalid, or a file that the user has named cannot be read
 */
export function preferencesOf(context: Context, warn: Warn): Preferences {
  const location = locateKuberc(context);
  if (location === undefined || !(location.isExplicit || existsSync(location.path))) {
    return {};
  }
  const { path, isExplicit } = location;
  let preferences: Preferences;
  try {
    preferences = readPreferences(path, (problem) =>
      warn(`kuberc: ignoring strict decoding error in ${path}: ${problem}`),
    );
  } catch (cause) {
    if (isExplicit) {
      throw new CommandError(`kuberc: cannot read ${path}: ${messageOf(cause)}`, { cause });
    }
    warn(`kuberc: no preferences loaded from ${path}: ${messageOf(cause)}`);
    return {};
  }
  const problem = namesProblem(preferences) ?? policyProblem(preferences);
  if (problem !== undefined) {
    throw new CommandError(`kuberc: ${path}: ${problem}`);
  }
  return preferences;
}

/**
 * Reads the first document that is valid. The others may be meant for other versions of kubectl.
 * @param warn gets each unknown field
 * @throws Error if the file has documents, and none is valid
 */
export function readPreferences(path: string, warn: Warn): Preferences {
  const problems: string[] = [];
  for (const value of readDocuments(readFileSync(path))) {
    try {
      return decode(value, warn);
    } catch (error) {
      problems.push(messageOf(error));
    }
  }
  if (problems.length > 0) {
    throw new Error(`no valid preferences found: ${problems.join('; ')}`);
  }
  return {};
}

function decode(value: unknown, warn: Warn): Preferences {
  const document = { value, repeatedKeys: undefined };
  if (isObject(value) && value['apiVersion'] === ALPHA.apiVersion) {
    const { overrides = [], aliases = [] } = decodeTypedFile(document, { forms: [ALPHA], shape: alphaShape }, warn);
    return {
      defaults: overrides.map(({ flags = [], ...rest }) => ({ ...rest, options: flags })),
      aliases: aliases.map(({ flags = [], ...rest }) => ({ ...rest, options: flags })),
    };
  }
  const decoded = decodeTypedFile(document, { forms: [PREFERENCE], shape }, warn);
  // `name` is the deprecated form of `command`.
  const allowlist = decoded.credentialPluginAllowlist?.map(({ name, command }) => {
    if (name && command && name !== command) {
      throw new Error('an entry of the allowlist has both name and command. Keep command');
    }
    return { command: command || name || '' };
  });
  return allowlist === undefined ? decoded : { ...decoded, credentialPluginAllowlist: allowlist };
}

function namesProblem({ defaults = [], aliases = [] }: Preferences): string | undefined {
  const names = aliases.map(({ name }) => name);
  const invalid = names.find((name) => !/^[a-zA-Z]+$/.test(name));
  if (invalid !== undefined) {
    return `invalid alias name "${invalid}", can only include alphabetical characters`;
  }
  const repeated = names.find((name, index) => names.indexOf(name) !== index);
  if (repeated !== undefined) {
    return `duplicate alias name ${repeated}`;
  }
  const dashed = [...aliases, ...defaults]
    .flatMap((each) => each.options ?? [])
    .find(({ name }) => name.startsWith('-'));
  return dashed && `flag name ${dashed.name} should be in long form without dashes`;
}

function policyProblem({
  credentialPluginPolicy: policy = '',
  credentialPluginAllowlist: allowlist,
}: Preferences): string | undefined {
  if (['', 'AllowAll', 'DenyAll'].includes(policy)) {
    return allowlist && `credentialPluginAllowlist needs the policy "Allowlist", and the policy is "${policy}"`;
  }
  if (policy !== 'Allowlist') {
    return `unknown plugin policy: "${policy}"`;
  }
  if (allowlist === undefined || allowlist.length === 0) {
    return 'credential plugin policy set to "Allowlist", but allowlist is empty; use "DenyAll" policy instead';
  }
  const unclean = allowlist.find(({ command = '' }) => normalize(command) !== command);
  return unclean && `the allowlist has an empty or non-normalized file path: "${unclean.command}"`;
}
