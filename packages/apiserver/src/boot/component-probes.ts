import { quote } from '@wherry/api';
import { type Clock, inGoWording } from '@wherry/daemon';
import { hostWithoutBrackets, messageOf } from '@wherry/formats';
import { type Outbound, readBodyText } from '../proxying/outbound.ts';
import type { ComponentProbe, ComponentProbes } from '../registry/virtual/component-status.ts';
import type { Storage } from '../storage/storage.ts';

const TIMEOUT_MS = 5_000;
const BODY_BYTES_MAX = 1 << 20;

/**
 * The components that `kubectl get componentstatuses` lists.
 * @param healthUrls by component
 */
export function componentProbes(
  healthUrls: Readonly<Record<string, string>>,
  storage: Storage,
  outbound: Outbound,
  clock: Clock,
): ComponentProbes {
  return new Map<string, ComponentProbe>([
    ...Object.entries(healthUrls).map(([name, url]) => [name, () => probeHttp(url, outbound, clock)] as const),
    ['etcd-0', () => probeStore(storage)],
  ]);
}

/** As upstream, it does not verify certificates: it sends no credentials. */
async function probeHttp(url: string, outbound: Outbound, clock: Clock): ReturnType<ComponentProbe> {
  const late = new AbortController();
  const timer = clock.setTimer(TIMEOUT_MS, () => late.abort(new Error('context deadline exceeded')));
  try {
    const { protocol, hostname, port, pathname: path } = new URL(url);
    const isSecure = protocol === 'https:';
    const defaultPort = isSecure ? 443 : 80;
    const address = { host: hostWithoutBrackets(hostname), port: Number(port || defaultPort) };
    const request = { ...address, method: 'GET', path, headers: {}, signal: late.signal };
    const response = await outbound.unpooled(isSecure).send(request);
    const text = (await readBodyText(response, BODY_BYTES_MAX)).trim();
    const healthy = response.statusCode === 200;
    return { healthy, message: healthy ? text : `${response.statusCode}: ${text}` };
  } catch (error) {
    return {
      healthy: false,
      message: `Get ${quote(url)}: ${inGoWording(messageOf(late.signal.reason ?? error))}`,
    };
  } finally {
    timer.cancel();
  }
}

async function probeStore(storage: Storage): ReturnType<ComponentProbe> {
  try {
    await storage.currentRevision();
    return { healthy: true, message: 'ok' };
  } catch (error) {
    return { healthy: false, message: messageOf(error) };
  }
}
