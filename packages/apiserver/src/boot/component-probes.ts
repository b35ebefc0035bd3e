import { Agent } from 'undici';
import type { ComponentProbe, ComponentProbes } from '../registry/virtual/component-status.ts';
import type { Storage } from '../storage/storage.ts';

const ANSWER_MS_MAX = 5_000;
/** Components are only asked whether they are well, as upstream does: nothing secret is sent, and any certificate will do. */
const agent = new Agent({ connect: { rejectUnauthorized: false }, keepAliveTimeout: 1_000 });

/** The components that `kubectl get componentstatuses` names. */
export function componentProbes(storage: Storage, schedulerUrl: string, controllerManagerUrl: string): ComponentProbes {
  return new Map<string, ComponentProbe>([
    ['scheduler', () => askHttp(schedulerUrl)],
    ['controller-manager', () => askHttp(controllerManagerUrl)],
    ['etcd-0', () => askStore(storage)],
  ]);
}

async function askHttp(url: string): ReturnType<ComponentProbe> {
  try {
    const { origin, pathname: path } = new URL(url);
    const signal = AbortSignal.timeout(ANSWER_MS_MAX);
    const { statusCode, body } = await agent.request({ origin, path, method: 'GET', signal });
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

async function askStore(storage: Storage): ReturnType<ComponentProbe> {
  try {
    await storage.currentRevision();
    return { healthy: true, message: 'ok' };
  } catch (error) {
    return { healthy: false, message: error instanceof Error ? error.message : String(error) };
  }
}
