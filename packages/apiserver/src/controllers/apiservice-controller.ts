// Registers the APIServices of local group versions, and maintains the Available condition of all APIServices.

import { type APIService, getCondition, removeCondition, resources, type Stored } from '@wherry/api';
import { type Clock, declareWait, type Logger } from '@wherry/daemon';
import { rfc3339, withoutUndefined } from '@wherry/formats';
import { type Availability, locallyAvailable } from '../aggregation/availability.ts';
import { checkExtension } from '../aggregation/discovery-check.ts';
import type { ExtensionServer } from '../aggregation/extension-servers.ts';
import type { RemoteVersion } from '../aggregation/merged-discovery.ts';
import { AutoRegistration } from './auto-registration.ts';
import type { ControllerContext } from './context.ts';
import { changeIfPresent } from './loopback-writes.ts';
import { Wakeups } from './wakeups.ts';

/** Upstream's resync period: a server can fail without any object changing. */
const AVAILABILITY_CHECK = declareWait({
  id: 'apiservice-availability',
  ms: 30_000,
  upstream: {
    source: 'staging/src/k8s.io/kube-aggregator/pkg/controllers/status/remote/remote_available_controller.go, New',
    length: 'every 30 s; after a failure 5 ms, doubling to 30 s',
  },
  standing: {
    kind: 'differs',
    why: 'Wherry checks all APIServices together, with one back-off, so one that fails has the others checked more often.',
  },
});
/** The first retry delay; it doubles up to that period. */
const FIRST_RETRY_MS = 5;

export async function runApiServiceController(
  server: ControllerContext,
  clock: Clock,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  const wakeups = new Wakeups(clock);
  server.aggregation.servers.onChange(() => wakeups.wake());
  server.kinds.onChange(() => wakeups.wake());
  const registration = new AutoRegistration(server);
  let retryMs = FIRST_RETRY_MS;
  while (!signal.aborted) {
    let allAvailable = false;
    try {
      await registration.sync();
      allAvailable = await checkAll(server, clock, signal);
    } catch (error) {
      if (signal.aborted) {
        return;
      }
      logger.warn({ err: error }, 'cannot reconcile APIServices');
    }
    retryMs = allAvailable ? FIRST_RETRY_MS : Math.min(retryMs * 2, AVAILABILITY_CHECK.ms);
    await wakeups.next(allAvailable ? AVAILABILITY_CHECK.ms : retryMs, signal);
  }
}

/** @returns false if an APIService is unavailable and should be checked again soon */
async function checkAll(server: ControllerContext, clock: Clock, signal: AbortSignal): Promise<boolean> {
  const { registry, aggregation } = server;
  const { servers, client, discovery } = aggregation;
  for (const service of [...registry.reader.all(resources.apiservices)]) {
    if (service.spec?.service === undefined) {
      await setAvailability(server, service, locallyAvailable, clock);
    }
  }
  const extensions = servers.list();
  client.forgetOthers(extensions);
  const lastKnown = (extension: ExtensionServer, isStale: boolean): RemoteVersion => {
    const last = discovery.lastOf(extension) ?? { resources: [], openApiUrl: undefined };
    return { ...last, server: extension, isStale };
  };
  // Upstream refreshes discovery through its proxy, which refuses an APIService until a check has made it available.
  for (const { isAvailable } of extensions) {
    if (!isAvailable) {
      aggregation.onDiscoveryRefused?.();
    }
  }
  // Controllers take a current list without resources to mean that there is nothing to delete.
  const isCurrent = (extension: ExtensionServer): boolean =>
    extension.isAvailable && discovery.lastOf(extension)?.isStale === false;
  discovery.setRemote(extensions.map((extension) => lastKnown(extension, !isCurrent(extension))));

  const checked = await Promise.all(
    extensions.map(async (extension) => ({ extension, ...(await checkExtension(extension, servers, client, signal)) })),
  );
  discovery.setRemote(
    checked.map(({ extension, remote }) => ({ ...lastKnown(extension, remote === undefined), ...remote })),
  );
  for (const { extension, availability } of checked) {
    await setAvailability(server, extension.object, availability, clock);
  }
  return checked.every(({ availability }) => availability.status === 'True');
}

function hasCondition({ status }: APIService, availability: Availability): boolean {
  const condition = getCondition(status?.conditions, 'Available');
  return (
    condition?.status === availability.status &&
    condition.reason === availability.reason &&
    condition.message === availability.message
  );
}

/** An APIService is usually created together with its server, and so before that has an endpoint. */
function isStarting({ status }: APIService, { reason }: Availability): boolean {
  const lacksEndpoints = reason === 'EndpointsNotFound' || reason === 'MissingEndpoints';
  return lacksEndpoints && getCondition(status?.conditions, 'Available')?.status !== 'True';
}

async function setAvailability(
  server: ControllerContext,
  service: Stored<APIService>,
  availability: Availability,
  clock: Clock,
): Promise<void> {
  const isNew = !hasCondition(service, availability);
  // As upstream, a server that does not answer is logged at each check.
  const isLogged = availability.reason === 'FailedDiscoveryCheck' || (isNew && !isStarting(service, availability));
  if (availability.status === 'False' && isLogged) {
    const err = { message: `${service.metadata.name} failed with: ${availability.message}` };
    server.registry.logger.warn({ err }, 'Unhandled Error');
  }
  if (!isNew) {
    return;
  }
  await changeIfPresent(server, resources.apiservices, service.metadata.name, (existing) => {
    if (hasCondition(existing, availability)) {
      return undefined;
    }
    const before = getCondition(existing.status?.conditions, 'Available');
    const lastTransitionTime =
      before?.status === availability.status ? before.lastTransitionTime : rfc3339(clock.now());
    const condition = withoutUndefined({ type: 'Available', ...availability, lastTransitionTime });
    const conditions = [...removeCondition(existing.status?.conditions, 'Available'), condition];
    return { ...existing, status: { ...existing.status, conditions } };
  });
}
