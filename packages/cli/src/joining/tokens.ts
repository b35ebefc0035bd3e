// Upstream: cmd/kubeadm/app/cmd/token.go.
import { type ConfigMap, isAlreadyExists, isNotFound, resources } from '@wherry/api';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import type { ConnectionFlags } from '@wherry/kubectl';
import { CommandError, durationMs } from '@wherry/kubectl';
import { describeError } from '@wherry/kubectl/failure';
import { type Session, withSession } from '@wherry/kubectl/lazy';
import { DEFAULT_CLUSTER, hintFor, type NamedCluster } from '@wherry/presets';
import { authorityHashes, CLUSTER_INFO, CONTENT_KEY, parseClusterInfo } from '../addons/cluster-info.ts';
import { ALL_ADDRESSES, LOOPBACK } from '../specs/addresses.ts';
import { type ClusterConfig, clusterCidrFlag, dnsIp } from '../state/config.ts';
import { isOwnCluster, readConfig } from '../state/stored-config.ts';
import {
  type BootstrapToken,
  checkToken,
  newToken,
  parseToken,
  secretName,
  TOKEN_NAMESPACE,
  TOKEN_TYPE,
  tokenFromSecret,
  tokenId,
  tokenText,
  tokenToSecret,
} from './bootstrap-token.ts';
import { tokenTable } from './token-table.ts';

export interface CreateTokenFlags extends ConnectionFlags {
  readonly ttl: string;
  readonly usages: readonly string[];
  readonly groups: readonly string[];
  readonly description: string;
  readonly printJoinCommand?: true;
}

/** The cluster of this computer that the command's flags lead to. */
interface LocalCluster {
  readonly layout: ClusterLayout;
  /** Why no host can join a cluster of its kind. */
  readonly obstacle: string | undefined;
}

/** `wherry token create`, with kubeadm's defaults and messages. */
export async function createToken(
  context: Context,
  text: string | undefined,
  flags: CreateTokenFlags,
  local: LocalCluster | undefined,
): Promise<void> {
  const ttlMs = durationMs('--ttl', flags.ttl);
  if (ttlMs < 0) {
    throw new CommandError(`invalid argument "${flags.ttl}" for "--ttl": must not be negative`);
  }
  const token: BootstrapToken = {
    ...(text === undefined ? newToken(context.random) : parseToken(text)),
    expiresAtMs: ttlMs === 0 ? undefined : context.clock.now() + ttlMs,
    usages: flags.usages,
    groups: flags.groups,
    description: flags.description,
  };
  checkToken(token);
  await withSession(context, flags, async (session) => {
    // First, so that a refusal leaves no token.
    const command = flags.printJoinCommand === true ? await joinCommand(context, session, token, local) : undefined;
    try {
      await session.client.create(resources.secrets, tokenToSecret(token), { signal: context.signal });
    } catch (error) {
      if (!isAlreadyExists(error)) {
        throw error;
      }
      throw new CommandError(`a token with id "${token.id}" already exists`, { cause: error });
    }
    context.terminal.out(command ?? tokenText(token));
    const obstacle = findObstacle(local);
    if (obstacle !== undefined) {
      context.terminal.err(`No other host can join with this token: ${obstacle}`);
    }
  });
}

/**
 * The command to run on the joining host.
 * @throws CommandError if no other host reaches the cluster
 */
async function joinCommand(
  context: Context,
  session: Session,
  token: BootstrapToken,
  local: LocalCluster | undefined,
): Promise<string> {
  const { server, authority } = await publishedInfo(context, session);
  const { host, hostname, port } = new URL(server);
  const config = localConfig(local?.layout);
  const isOnLoopback = config === undefined && hostname === LOOPBACK;
  const obstacle = findObstacle(local) ?? (isOnLoopback ? onlyOnLoopback(local?.layout) : undefined);
  if (obstacle !== undefined) {
    throw new CommandError(`no other host can join: ${obstacle}`);
  }
  const hashes = authorityHashes(authority).map((hash) => `--discovery-token-ca-cert-hash ${hash}`);
  const endpoint = port === '' ? `${host}:443` : host;
  return ['wherry join', endpoint, '--token', tokenText(token), ...hashes, ...rangeFlags(config)].join(' ');
}

const localConfig = (layout: ClusterLayout | undefined): ClusterConfig | undefined =>
  layout !== undefined && isOwnCluster(layout) ? readConfig(layout) : undefined;

/** Why no other host reaches a cluster of this computer. */
function findObstacle(local: LocalCluster | undefined): string | undefined {
  const isPrivate = localConfig(local?.layout)?.bindAddress === LOOPBACK;
  return local?.obstacle ?? (isPrivate ? onlyOnLoopback(local?.layout) : undefined);
}

function onlyOnLoopback(cluster: NamedCluster = DEFAULT_CLUSTER): string {
  const command = hintFor(cluster, `up --bind-address ${ALL_ADDRESSES}`);
  return `the cluster listens only on its own computer. Open it there with ${command}, or with one address of that computer`;
}

/** A joining host assumes the default ranges, which a local cluster need not have. */
function rangeFlags(config: ClusterConfig | undefined): readonly string[] {
  if (config === undefined) {
    return [];
  }
  const pods = `cluster-cidr=${clusterCidrFlag(config)}`;
  return [
    ...(config.clusterCidr === undefined ? [] : ['--kubelet-arg', pods, '--proxy-arg', pods]),
    ...(config.serviceCidr === undefined ? [] : ['--kubelet-arg', `cluster-dns=${dnsIp(config)}`]),
  ];
}

/** Reads cluster-info, because the kubeconfig may hold an address that only this host can reach. */
async function publishedInfo(context: Context, { client }: Session) {
  const { namespace, name } = CLUSTER_INFO;
  let published: ConfigMap;
  try {
    published = await client.get(resources.configmaps, name, { namespace, signal: context.signal });
  } catch (error) {
    if (!isNotFound(error)) {
      throw error;
    }
    throw new CommandError(`there is no ${name} ConfigMap in ${namespace}: make it with "wherry addons apply"`, {
      cause: error,
    });
  }
  const info = parseClusterInfo(published.data?.[CONTENT_KEY] ?? '');
  if (info === undefined) {
    throw new CommandError(`malformed kubeconfig in the ${name} ConfigMap`);
  }
  return info;
}

/** Implements `wherry token list`. */
export async function listTokens(context: Context, flags: ConnectionFlags): Promise<void> {
  await withSession(context, flags, async ({ client }) => {
    const { items } = await client.list(resources.secrets, {
      namespace: TOKEN_NAMESPACE,
      fieldSelector: `type=${TOKEN_TYPE}`,
      signal: context.signal,
    });
    const tokens: BootstrapToken[] = [];
    for (const secret of items) {
      try {
        tokens.push(tokenFromSecret(secret));
      } catch (error) {
        if (!(error instanceof CommandError)) {
          throw error;
        }
        context.terminal.err(error.text);
      }
    }
    context.terminal.out(tokenTable(tokens, context.clock.now()));
  });
}

/** Implements `wherry token delete`. */
export async function deleteTokens(context: Context, texts: readonly string[], flags: ConnectionFlags): Promise<void> {
  const ids = texts.map(tokenId);
  await withSession(context, flags, async ({ client }) => {
    for (const id of ids) {
      try {
        await client.delete(resources.secrets, secretName(id), { namespace: TOKEN_NAMESPACE, signal: context.signal });
      } catch (error) {
        if (!isNotFound(error)) {
          throw error;
        }
        throw new CommandError(`failed to delete bootstrap token "${id}": ${describeError(error)}`, { cause: error });
      }
      context.terminal.out(`bootstrap token "${id}" deleted`);
    }
  });
}

/** Implements `wherry token generate`. */
export function generateToken(context: Context): void {
  context.terminal.out(tokenText(newToken(context.random)));
}
