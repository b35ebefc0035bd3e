// ConfigMaps and Secrets. Upstream: k8s.io/kubectl/pkg/cmd/create/create_configmap.go and create_secret.go.
import type { ApiObject } from '@wherry/api';
import { configMapKeyProblems } from '@wherry/api';
import { goEscaped, goJson, messageOf, ownValue, parseKeyPair, sha256 } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { splitPair } from '../../command-line/label-pairs.ts';
import { CommandError } from '../../errors/command-error.ts';

type Entry = readonly [key: string, content: Buffer];

interface DataFlags {
  readonly fromLiteral?: readonly string[];
  readonly fromFile?: readonly string[];
  readonly fromEnvFile?: readonly string[];
  readonly appendHash?: boolean;
  readonly type?: string;
  /** This field is not named `context`, because that is a flag. */
  readonly commandContext: Pick<Context, 'environment' | 'machine'>;
}

const isUtf8 = (bytes: Buffer): boolean => Buffer.from(bytes.toString('utf8')).equals(bytes);

const encoded = (entries: readonly Entry[], encoding: BufferEncoding) =>
  Object.fromEntries(entries.map(([key, bytes]) => [key, bytes.toString(encoding)]));

export function configMap(name: string, flags: DataFlags): ApiObject {
  const { text = [], binary } = Object.groupBy(collectData(flags), ([, bytes]) => (isUtf8(bytes) ? 'text' : 'binary'));
  const content = {
    kind: 'ConfigMap',
    data: encoded(text, 'utf8'),
    ...(binary && { binaryData: encoded(binary, 'base64') }),
  };
  return named(name, content, flags);
}

export function secret(name: string, flags: DataFlags): ApiObject {
  return newSecret(name, collectData(flags), flags);
}

export function tlsSecret(name: string, flags: DataFlags & { readonly cert: string; readonly key: string }): ApiObject {
  const { machine } = flags.commandContext;
  const cert = machine.readFile(flags.cert);
  const key = machine.readFile(flags.key);
  try {
    parseKeyPair(cert.toString('utf8'), key.toString('utf8'));
  } catch (cause) {
    throw new CommandError(messageOf(cause), { cause });
  }
  const entries: readonly Entry[] = [
    ['tls.crt', cert],
    ['tls.key', key],
  ];
  return newSecret(name, entries, { ...flags, type: 'kubernetes.io/tls' });
}

interface RegistryFlags extends DataFlags {
  readonly dockerServer?: string;
  readonly dockerUsername?: string;
  readonly dockerPassword?: string;
  readonly dockerEmail?: string;
}

export function registrySecret(name: string, flags: RegistryFlags): ApiObject {
  const { dockerServer = '', dockerUsername: username, dockerPassword: password, dockerEmail: email } = flags;
  const type = 'kubernetes.io/dockerconfigjson';
  const fromFile = flags.fromFile?.map((source) => (source.includes('=') ? source : `.dockerconfigjson=${source}`));
  if (fromFile !== undefined) {
    return newSecret(name, collectData({ fromFile, commandContext: flags.commandContext }), { ...flags, type });
  }
  if (!username || !password) {
    throw new CommandError(
      'either --from-file or the combination of --docker-username, --docker-password and --docker-server is required',
    );
  }
  const account = {
    username,
    password,
    email: email || undefined,
    auth: Buffer.from(`${username}:${password}`).toString('base64'),
  };
  const config = goEscaped(JSON.stringify({ auths: { [dockerServer]: account } }));
  return newSecret(name, [['.dockerconfigjson', Buffer.from(config)]], { ...flags, type });
}

function newSecret(name: string, entries: readonly Entry[], flags: DataFlags): ApiObject {
  return named(name, { kind: 'Secret', type: flags.type ?? '', data: encoded(entries, 'base64') }, flags);
}

/** Replaces the hex digits that are or resemble vowels, so that a hash cannot spell a word. */
const HASH_LETTERS: Readonly<Record<string, string>> = { 0: 'g', 1: 'h', 3: 'k', a: 'm', e: 't' };

/** Upstream: k8s.io/kubectl/pkg/util/hash/hash.go. */
function named(name: string, content: object, { appendHash }: DataFlags): ApiObject {
  const hash = sha256(goJson({ ...content, name })).toString('hex', 0, 5);
  const letters = hash.replace(/[013ae]/g, (digit) => HASH_LETTERS[digit] ?? digit);
  const suffix = appendHash === true ? `-${letters}` : '';
  return { apiVersion: 'v1', ...content, metadata: { name: name + suffix } };
}

/**
 * The entries of --from-literal, --from-file and --from-env-file.
 * @throws CommandError for an invalid or duplicate key
 */
function collectData({
  fromLiteral = [],
  fromFile = [],
  fromEnvFile = [],
  commandContext: { environment, machine },
}: DataFlags): readonly Entry[] {
  const invalid = fromLiteral.find((text) => text.indexOf('=') < 1);
  if (invalid !== undefined) {
    throw new CommandError(`invalid literal source ${invalid}, expected key=value`);
  }
  const pairs = [
    ...fromLiteral.map(splitPair),
    ...fromEnvFile.flatMap((path) => parseEnvFile(machine.readFile(path), environment)),
  ];
  const entries = [
    ...pairs.map(([key, value]): Entry => [key, Buffer.from(value)]),
    ...fromFile.flatMap((text) => readFileSource(machine, text)),
  ];
  const keys = new Set<string>();
  for (const [key] of entries) {
    const problems = configMapKeyProblems(key);
    if (problems.length > 0) {
      throw new CommandError(`"${key}" is not a valid key name: ${problems.join(',')}`);
    }
    if (keys.has(key)) {
      throw new CommandError(`cannot add key ${key}, another key by that name already exists`);
    }
    keys.add(key);
  }
  return entries;
}

function readFileSource(machine: Context['machine'], text: string): readonly Entry[] {
  const [key, path] = text.includes('=') ? splitPair(text) : [undefined, text];
  const files = machine.filesIn(path);
  if (files === undefined) {
    return [[key ?? path.slice(path.lastIndexOf('/') + 1), machine.readFile(path)]];
  }
  if (key !== undefined) {
    throw new CommandError('cannot give a key name for a directory path');
  }
  return files.map((file) => [file.name, machine.readFile(file.path)]);
}

/** A value is the rest of its line, with quotes and spaces. A line without `=` takes it from the environment. */
export function parseEnvFile(
  content: Buffer,
  environment: Context['environment'],
): readonly (readonly [string, string])[] {
  if (!isUtf8(content)) {
    throw new CommandError('the env file contains invalid utf8 bytes');
  }
  return content
    .toString('utf8')
    .split(/\r?\n/)
    .map((line) => line.trimStart())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => (line.includes('=') ? splitPair(line) : [line, ownValue(environment, line) ?? '']));
}
