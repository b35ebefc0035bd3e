// Upstream: pkg/registry/flowcontrol/rest/storage_flowcontrol.go.
import {
  type ApiObject,
  type FlowSchema,
  type PriorityLevelConfiguration,
  quote,
  resources,
  type Stored,
} from '@wherry/api';
import type { Clock, Logger } from '@wherry/daemon';
import { jsonEqual, rfc3339 } from '@wherry/formats';
import { AUTO_UPDATE, mandatoryLevels, mandatorySchemas, suggestedLevels, suggestedSchemas } from '@wherry/kinds';
import type { ControllerContext } from './context.ts';
import { changeIfPresent, createOrChange } from './loopback-writes.ts';
import { Wakeups } from './wakeups.ts';

/** The period of upstream's configuration producer. */
const EVERY_MS = 60_000;
const RETRY_MS = 1_000;
const GROUP = 'flowcontrol.apiserver.k8s.io';

type Configured = FlowSchema | PriorityLevelConfiguration;

/** Restores the default FlowSchemas and priority levels each minute, and sets the Dangling conditions on each change. */
export async function runFlowControlController(
  server: ControllerContext,
  clock: Clock,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  const { reader } = server.registry;
  const wakeups = new Wakeups(clock);
  reader.onChange(resources.flowschemas, () => wakeups.wake());
  reader.onChange(resources.prioritylevelconfigurations, () => wakeups.wake());
  let maintainAtMs = clock.monotonicMs();
  let retryMs = RETRY_MS;
  do {
    let waitMs = EVERY_MS;
    try {
      if (clock.monotonicMs() >= maintainAtMs) {
        maintainAtMs = clock.monotonicMs() + EVERY_MS;
        for (const step of flowControlSteps(server)) {
          await step();
        }
      }
      for (const schema of [...reader.all(resources.flowschemas)]) {
        await setDangling(server, schema, clock);
      }
      retryMs = RETRY_MS;
    } catch (error) {
      logger.warn({ err: error }, 'cannot reconcile the flow control objects');
      waitMs = retryMs;
      retryMs *= 2;
    }
    const untilMaintenanceMs = Math.max(0, maintainAtMs - clock.monotonicMs());
    await wakeups.next(Math.min(waitMs, untilMaintenanceMs), signal);
  } while (!signal.aborted);
}

/**
 * Steps that create the mandatory and suggested objects, and restore their specs unless they opted out of auto-update.
 */
export function flowControlSteps(server: ControllerContext): readonly (() => Promise<void>)[] {
  const mandatory = [...mandatoryLevels, ...mandatorySchemas];
  const all = [...mandatory, ...suggestedLevels, ...suggestedSchemas];
  return all.map((desired) => () => maintain(server, desired, mandatory.includes(desired)));
}

function maintain({ registry, kinds }: ControllerContext, desired: Configured, isMandatory: boolean): Promise<void> {
  const resource = desired.kind === 'FlowSchema' ? 'flowschemas' : 'prioritylevelconfigurations';
  return createOrChange(registry, kinds, GROUP, resource, desired as ApiObject, (object) => {
    const existing = object as Configured;
    const isAutoUpdated = isMandatory || existing.metadata?.annotations?.[AUTO_UPDATE] === 'true';
    if (!isAutoUpdated || jsonEqual(existing.spec, desired.spec)) {
      return undefined;
    }
    const generation = (existing.metadata?.generation ?? 0) + 1;
    return { ...existing, metadata: { ...existing.metadata, generation }, spec: desired.spec } as Configured;
  });
}

/** Sets the Dangling condition, which says whether the schema's priority level is missing. */
async function setDangling(server: ControllerContext, schema: Stored<FlowSchema>, clock: Clock): Promise<void> {
  const level = schema.spec?.priorityLevelConfiguration.name ?? '';
  const exists = server.registry.reader.read(resources.prioritylevelconfigurations, '', level) !== undefined;
  const refers = `This FlowSchema references the PriorityLevelConfiguration object named ${quote(level)}`;
  const condition = {
    type: 'Dangling',
    status: exists ? 'False' : 'True',
    reason: exists ? 'Found' : 'NotFound',
    message: exists ? `${refers} and it exists` : `${refers} but there is no such object`,
  };
  const hasCondition = (existing: FlowSchema) => {
    const current = existing.status?.conditions?.find(({ type }) => type === condition.type);
    return current?.status === condition.status && current.message === condition.message;
  };
  if (hasCondition(schema)) {
    return;
  }
  await changeIfPresent(server, resources.flowschemas, schema.metadata.name, (existing) => {
    if (hasCondition(existing)) {
      return undefined;
    }
    const others = (existing.status?.conditions ?? []).filter(({ type }) => type !== condition.type);
    const conditions = [...others, { ...condition, lastTransitionTime: rfc3339(clock.now()) }];
    return { ...existing, status: { ...existing.status, conditions } };
  });
}
