import type { Agent } from 'undici';
import type { ComponentProbe, ComponentProbes } from '../registry/virtual/component-status.ts';
import type { Storage } from '../storage/storage.ts';

const TIMEOUT_MS = 5_000;
/** As upstream, health probes skip certificate verification: they send no credentials. */
const agentOptions = { connect: { rejectUnauthorized: false }, keepAliveTimeout: 1_000 };
/** Made for the first probe, because undici takes 20 ms to load. */
let agent: Promise<Agent> | undefined;

/** The components that `kubectl get componentstatuses` lists. */
export function componentProbes(storage: Storage, schedulerUrl: string, controllerManagerUrl: string): ComponentProbes {
  return new Map<string, ComponentProbe>([
    ['scheduler', () => probeHttp(schedulerUrl)],
    ['controller-manager', () => probeHttp(controllerManagerUrl)],
    ['etcd-0', () => probeStore(storage)],
  ]);
}

async function probeHttp(url: string): ReturnType<ComponentProbe> {
  try {
    const { origin, pathname: path } = new URL(url);
    agent ??= import('undici').then(({ default: undici }) => new undici.Agent(agentOptions));
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    const { statusCode, body } = await (await agent).request({ origin, path, method: 'GET', signal });
    const text = (await body.text()).trim();
    return { healthy: statusCode === 200, message: statusCode === 200 ? text : `${statusCode}: ${text}` };
  } catch (error) {
    return { healthy: false, message: `Get ${JSON.stringify(url)}: ${messageOf(error)}` };
  }
}

function messageOf(error: unknown): string {
  const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error;
  return cause instanceof Error ? cause.message : String(cause);
}

async function probeStore(storage: Storage): ReturnType<ComponentProbe> {
  try {
    await storage.currentRevision();
    return { healthy: true, message: 'ok' };
  } catch (error) {
    return { healthy: false, message: error instanceof Error ? error.message : String(error) };
  }
}
