// Upstream: cmd/kubeadm/app/cmd/join.go.

import { rm } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join as joinPath, resolve } from 'node:path';
import { isConditionTrue, isNotFound, isUnauthorized, type Node, resources } from '@wherry/api';
import { type ApiClient, createClient } from '@wherry/client';
import {
  type ClusterLayout,
  type Context,
  clusterLayout,
  holdsCluster,
  unlessDamaged,
  withLockInTurn,
  writeLocation,
} from '@wherry/clusters/home';
import { formatHostPort } from '@wherry/formats';
import { durationMs, Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor, replacedValuesOf } from '@wherry/presets';
import type { ClusterInfo } from '../addons/cluster-info.ts';
import { shippedPath } from '../bundles/invocation.ts';
import { killOrphans } from '../daemons/stop.ts';
import { probeEngine, waitForEngineVersion } from '../engine/docker.ts';
import { productProblem } from '../engine/products.ts';
import { dockerHost } from '../engine/provider.ts';
import { type JoinedNode, joinedFiles, readJoined, writeJoined } from '../specs/joined-node.ts';
import { hasCertificate, writeBootstrapFiles } from './bootstrap-files.ts';
import { parseToken, type TokenText, tokenText } from './bootstrap-token.ts';
import { discover } from './discovery.ts';
import { addressTowards, checkNodeName, type Endpoint, parseEndpoint } from './host.ts';
import { runJoinedNode } from './run-joined-node.ts';

export interface JoinFlags {
  /** The folder of this node's state in $WHERRY_HOME; also the cluster label of its containers. */
  readonly name: string;
  readonly token: string;
  readonly discoveryTokenCaCertHash: readonly string[];
  readonly discoveryTokenUnsafeSkipCaVerification?: true;
  readonly discoveryTimeout: string;
  readonly nodeName?: string;
  readonly nodeIp?: string;
  readonly runtime: 'docker' | 'hollow';
  readonly containerRuntimeEndpoint?: string;
  readonly kubeletArg: readonly string[];
  readonly proxyArg: readonly string[];
  /** If this is set, the command only writes the bootstrap files to this folder, and starts nothing. */
  readonly out?: string;
}

const hashForm = /^sha256:[0-9a-f]{64}$/;

/**
 * `wherry join`: makes this host a node of a cluster using a bootstrap token. It is idempotent, and resumes after a
 * failed attempt.
 */
export async function join(context: Context, target: string, flags: JoinFlags): Promise<void> {
  const endpoint = parseEndpoint(target);
  const token = parseToken(flags.token);
  checkPinning(flags);
  const name = checkNodeName(flags.nodeName ?? hostname().toLowerCase());
  const progress = new Progress(context.terminal, context.clock);
  for (const warning of replacedValuesOf('kubelet-arg', flags.kubeletArg)) {
    progress.note(warning);
  }
  for (const warning of replacedValuesOf('proxy-arg', flags.proxyArg)) {
    progress.note(warning);
  }
  const attempt: Attempt = { endpoint, token, name, flags, progress };
  if (flags.out !== undefined) {
    return writeJoinFiles(context, attempt, resolve(flags.out));
  }
  const layout = clusterLayout(context.home, flags.name);
  await withLockInTurn(context, layout, () => {
    if (holdsCluster(layout)) {
      throw new Failure(`${layout.folder} holds a cluster of this machine: choose another name with --name`);
    }
    return joinHere(context, attempt, layout);
  });
}

interface Attempt {
  readonly endpoint: Endpoint;
  readonly token: TokenText;
  readonly name: string;
  readonly flags: JoinFlags;
  readonly progress: Progress;
}

/** @throws Failure with kubeadm's messages */
function checkPinning({
  discoveryTokenCaCertHash: pins,
  discoveryTokenUnsafeSkipCaVerification: unsafe,
}: JoinFlags): void {
  const invalid = pins.find((pin) => !hashForm.test(pin));
  if (invalid !== undefined) {
    throw new Failure(
      `invalid discovery token CA certificate hash: "${invalid}" is not of the form sha256:<64 hex digits>`,
    );
  }
  if (pins.length === 0 && unsafe !== true) {
    throw new Failure(
      'using token-based discovery without --discovery-token-ca-cert-hash can be unsafe: anyone with the token could impersonate the cluster. Pass --discovery-token-unsafe-skip-ca-verification to continue',
    );
  }
}

async function joinHere(context: Context, attempt: Attempt, layout: ClusterLayout): Promise<void> {
  const { name, flags, progress, token } = attempt;
  const files = joinedFiles(layout);
  const before = unlessDamaged(() => readJoined(layout));
  if (before !== undefined && before.name !== name) {
    throw new Failure(`This host is node "${before.name}" already: ${hintFor(layout, 'reset')} undoes that`);
  }
  const engine = await checkEngine(context, flags);
  const isCertified = await hasCertificate(context, files.certificate);
  const isNode = before !== undefined && isCertified;
  const info = isNode ? undefined : await findCluster(context, attempt);
  if (info !== undefined) {
    // With a certificate but no joined.json, the Node of this name is this host's own.
    if (!isCertified) {
      await checkNameIsFree(context, info, attempt);
    }
    await writeBootstrapFiles(files, info, token);
  }
  const node: JoinedNode = {
    name,
    address: flags.nodeIp ?? before?.address ?? (await addressTowards(attempt.endpoint)),
    server: info?.server ?? before?.server ?? '',
    runtime: flags.runtime,
    engine,
    kubeletArgs: flags.kubeletArg.map(asFlag),
    proxyArgs: flags.proxyArg.map(asFlag),
  };
  await writeJoined(layout, node);
  await killOrphans(context, layout);
  await writeLocation(layout.folder);
  await runJoinedNode(context, layout, node, progress);
  // The token is no longer needed: the kubelet renews its own certificate.
  await rm(files.bootstrap, { force: true });
  printJoined(context, name, isNode);
}

function printJoined({ terminal }: Context, name: string, before: boolean): void {
  if (before) {
    terminal.err(`Node "${name}" had joined the cluster before; its daemons run`);
    return;
  }
  terminal.err('This node has joined the cluster:');
  terminal.err('* Certificate signing request was sent to apiserver and a response was received.');
  terminal.err('* The Kubelet was informed of the new secure connection details.');
  terminal.err('');
  terminal.err("Run 'kubectl get nodes' on the control-plane to see this node join the cluster.");
}

/** `--out`: writes the bootstrap files for a host whose daemons systemd starts. */
async function writeJoinFiles(context: Context, attempt: Attempt, folder: string): Promise<void> {
  const { name, token } = attempt;
  const info = await findCluster(context, attempt);
  await checkNameIsFree(context, info, attempt);
  const own = joinPath(folder, 'nodes', name);
  const files = { authority: joinPath(own, 'ca.crt'), bootstrap: joinPath(own, 'bootstrap-kubelet.conf') };
  await writeBootstrapFiles(files, info, token);
  for (const path of Object.values(files)) {
    context.terminal.out(`${path}: written`);
  }
  const address = attempt.flags.nodeIp ?? (await addressTowards(attempt.endpoint));
  context.terminal.err(
    `Now start the kubelet with --bootstrap-kubeconfig, for example: JOINED=1 ADDRESS=${address} sh ${shippedPath(context, 'deploy/systemd/install.sh')} ${name} kubelet proxy`,
  );
}

/** Accepts both `name=value` and `--name=value`. */
const asFlag = (text: string): string => (text.startsWith('--') ? text : `--${text}`);

async function checkEngine(context: Context, flags: JoinFlags): Promise<string> {
  const engine = flags.containerRuntimeEndpoint ?? dockerHost(context);
  if (flags.runtime === 'hollow') {
    return engine;
  }
  if (context.platform !== 'linux' || context.userId !== 0) {
    throw new Failure(
      'Only root on Linux can be a node: kubelet and proxy change routes, rules and mounts of this host',
    );
  }
  if ((await waitForEngineVersion(context, engine)) === undefined) {
    throw new Failure(
      `No Docker engine answers at ${engine}: ${shippedPath(context, 'docs/operate/three-hosts.md')} says how to set one up`,
    );
  }
  const state = await probeEngine({ host: engine }, context.signal);
  const problem = state.kind === 'answers' ? productProblem(state.info) : undefined;
  if (problem !== undefined) {
    throw new Failure(`Cannot run this host's pods on ${engine}: ${problem}`);
  }
  return engine;
}

function findCluster(context: Context, { endpoint, token, flags, progress }: Attempt): Promise<ClusterInfo> {
  const { host, port } = endpoint;
  const address = formatHostPort(host, port);
  return progress.step(
    'reading the cluster-info ConfigMap',
    async () => {
      const info = await discover(context, {
        endpoint: address,
        token,
        pins: flags.discoveryTokenCaCertHash,
        timeoutMs: durationMs('--discovery-timeout', flags.discoveryTimeout),
        waiting: (why) => progress.note(why),
      });
      return { ...info, server: reachableServer(info.server, host, address) };
    },
    (info) => `cluster at ${info.server}, known by its authority`,
  );
}

/** If the cluster publishes a loopback address, keep using the address that was just dialled. */
function reachableServer(published: string, host: string, address: string): string {
  const isLoopback = (name: string): boolean => /^(127\.|localhost$|\[?::1\]?$)/.test(name);
  return isLoopback(new URL(published).hostname) && !isLoopback(host) ? `https://${address}` : published;
}

/** @throws Failure if a Ready node has this name, or the token does not authenticate */
async function checkNameIsFree(context: Context, info: ClusterInfo, { name, token }: Attempt): Promise<void> {
  const client = createClient({ server: info.server, ca: info.authority, token: tokenText(token) });
  try {
    const found = await findNode(context, client, name, token);
    if (!isConditionTrue(found?.status?.conditions, 'Ready')) {
      return;
    }
    throw new Failure(
      `a Node with name "${name}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
    );
  } finally {
    await client.close();
  }
}

/** Another API server may see a new token slightly later than the one that served cluster-info. */
const UNKNOWN_TOKEN_TRIES = 3;
const UNKNOWN_TOKEN_WAIT_MS = 500;

async function findNode(
  context: Context,
  client: ApiClient,
  name: string,
  token: TokenText,
): Promise<Node | undefined> {
  const { clock, signal } = context;
  for (let tries = 1; ; tries++) {
    try {
      return await client.get(resources.nodes, name, { signal });
    } catch (error) {
      if (isNotFound(error)) {
        return undefined;
      }
      if (!isUnauthorized(error)) {
        throw error;
      }
      if (tries === UNKNOWN_TOKEN_TRIES) {
        throw new Failure(
          `The API server does not accept the token "${token.id}.…": it is not for authentication, or it has just expired`,
          { cause: error },
        );
      }
    }
    await clock.sleep(UNKNOWN_TOKEN_WAIT_MS, signal);
  }
}
