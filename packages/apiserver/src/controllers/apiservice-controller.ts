// Keeps APIServices true: those of our own APIs exist, and each says whether its server can be reached.

import { type APIService, type ApiObject, isNotFound, resources } from '@wherry/api';
import type { Clock, Logger } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import { localVerdict, type Verdict } from '../aggregation/availability.ts';
import { checkExtension } from '../aggregation/discovery-check.ts';
import { AUTOMANAGED, localServices } from '../aggregation/local-services.ts';
import type { ToldVersion } from '../aggregation/merged-discovery.ts';
import type { ControllerContext } from './context.ts';
import { changeExisting, createIfMissing } from './loopback-writes.ts';
import { Wakes } from './wakeups.ts';

/** Upstream's resync: a server may fall silent without any object changing. */
const EVERY_MS = 30_000;
/** After a failure, doubled up to EVERY_MS. */
const RETRY_MS = 250;
const GROUP = 'apiregistration.k8s.io';

export async function keepApiServices(
  server: ControllerContext,
  clock: Clock,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  const wakes = new Wakes(clock);
  server.aggregation.servers.onChange(() => wakes.wake());
  server.kinds.onChange(() => wakes.wake());
  let retryMs = RETRY_MS;
  while (!signal.aborted) {
    let isWell = false;
    try {
      await keepLocalServices(server);
      isWell = await checkAll(server, clock, signal);
    } catch (error) {
      if (signal.aborted) return;
      logger.warn({ err: error }, 'upkeep of APIServices failed');
    }
    retryMs = isWell ? RETRY_MS : Math.min(retryMs * 2, EVERY_MS);
    await wakes.next(isWell ? EVERY_MS : retryMs, signal);
  }
}

async function keepLocalServices({ registry, kinds }: ControllerContext): Promise<void> {
  const wanted = localServices([...kinds.all()].map(({ resource }) => resource));
  for (const service of wanted) await createIfMissing(registry, kinds, GROUP, 'apiservices', service as ApiObject);
  const names = new Set(wanted.map(({ metadata }) => metadata?.name));
  for (const { metadata } of [...registry.reader.all(resources.apiservices)]) {
    if (metadata?.labels?.[AUTOMANAGED] === undefined || names.has(metadata.name)) continue;
    await changeExisting(registry, kinds, GROUP, 'apiservices', '', metadata.name ?? '', () => 'remove');
  }
}

/** @returns false when one of them has to be asked again soon */
async function checkAll(server: ControllerContext, clock: Clock, signal: AbortSignal): Promise<boolean> {
  const { registry, aggregation } = server;
  const { servers, client, discovery } = aggregation;
  for (const service of [...registry.reader.all(resources.apiservices)]) {
    if (service.spec?.service === undefined) await tell(server, service, localVerdict, clock);
  }
  const extensions = servers.list();
  client.forgetOthers(extensions);
  const checked = await Promise.all(
    extensions.map(async (extension) => ({ extension, ...(await checkExtension(extension, servers, client, signal)) })),
  );
  discovery.tell(
    checked.map(({ extension, told }): ToldVersion => {
      const last = discovery.lastOf(extension) ?? { resources: [], openApiUrl: undefined };
      return { server: extension, ...(told ?? last), isStale: told === undefined };
    }),
  );
  for (const { extension, verdict } of checked) await tell(server, extension.object, verdict, clock);
  return checked.every(({ verdict }) => verdict.status === 'True');
}

function isSaid({ status }: APIService, verdict: Verdict): boolean {
  const said = status?.conditions?.find(({ type }) => type === 'Available');
  return said?.status === verdict.status && said.reason === verdict.reason && said.message === verdict.message;
}

async function tell(
  { registry, kinds }: ControllerContext,
  service: APIService,
  verdict: Verdict,
  clock: Clock,
): Promise<void> {
  if (isSaid(service, verdict)) return;
  try {
    await changeExisting(registry, kinds, GROUP, 'apiservices', '', service.metadata?.name ?? '', (object) => {
      const present = object as APIService;
      if (isSaid(present, verdict)) return undefined;
      const all = present.status?.conditions ?? [];
      const before = all.find(({ type }) => type === 'Available');
      const isSame = before?.status === verdict.status;
      const lastTransitionTime = isSame ? before.lastTransitionTime : rfc3339(clock.now());
      const conditions = [
        ...all.filter((one) => one !== before),
        { type: 'Available', ...verdict, lastTransitionTime },
      ];
      return { ...present, status: { ...present.status, conditions } } as ApiObject;
    });
  } catch (error) {
    // Deleted meanwhile: there is nothing to say about it any more.
    if (!isNotFound(error)) throw error;
  }
}
