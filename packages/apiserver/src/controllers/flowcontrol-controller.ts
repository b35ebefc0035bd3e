import { type ApiObject, type FlowSchema, isNotFound, type PriorityLevelConfiguration, resources } from '@wherry/api';
import { type Clock, type Logger, pause } from '@wherry/daemon';
import { type Json, jsonEqual, rfc3339 } from '@wherry/formats';
import { AUTO_UPDATE, mandatoryLevels, mandatorySchemas, suggestedLevels, suggestedSchemas } from '@wherry/kinds';
import type { ControllerContext } from './context.ts';
import { changeExisting, createOrChange } from './loopback-writes.ts';

/** As upstream's configuration producer. */
const EVERY_MS = 60_000;
const GROUP = 'flowcontrol.apiserver.k8s.io';

type Configured = FlowSchema | PriorityLevelConfiguration;

/** Looks once a minute whether flow control's objects are as they should be, and says what is wrong with the others. */
export async function keepFlowControlObjects(
  server: ControllerContext,
  clock: Clock,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  do {
    try {
      for (const step of flowControlSteps(server)) await step();
      for (const schema of server.registry.reader.all(resources.flowschemas)) await judge(server, schema, clock);
    } catch (error) {
      logger.warn({ err: error }, 'upkeep of flow control objects failed');
    }
  } while (await pause(clock, EVERY_MS, signal));
}

/** What every server has agreed on: made where it is missing, mended where nobody meant to change it. */
export function flowControlSteps(server: ControllerContext): readonly (() => Promise<void>)[] {
  const mandatory = [...mandatoryLevels, ...mandatorySchemas];
  const all = [...mandatory, ...suggestedLevels, ...suggestedSchemas];
  return all.map((wanted) => () => maintain(server, wanted, mandatory.includes(wanted)));
}

function maintain({ registry, kinds }: ControllerContext, wanted: Configured, isMandatory: boolean): Promise<void> {
  const resource = wanted.kind === 'FlowSchema' ? 'flowschemas' : 'prioritylevelconfigurations';
  return createOrChange(registry, kinds, GROUP, resource, wanted as ApiObject, (object) => {
    const present = object as Configured;
    const isOurs = isMandatory || present.metadata?.annotations?.[AUTO_UPDATE] === 'true';
    if (!isOurs || sameSpec(present, wanted)) return undefined;
    const generation = (present.metadata?.generation ?? 0) + 1;
    return { ...present, metadata: { ...present.metadata, generation }, spec: wanted.spec } as Configured;
  });
}

function sameSpec(one: Configured, other: Configured): boolean {
  return jsonEqual(one.spec as unknown as Json, other.spec as unknown as Json);
}

/** Says in a schema's status whether the level it names exists. */
async function judge({ registry, kinds }: ControllerContext, schema: FlowSchema, clock: Clock): Promise<void> {
  const level = schema.spec?.priorityLevelConfiguration.name ?? '';
  const exists = registry.reader.read(resources.prioritylevelconfigurations, '', level) !== undefined;
  const refers = `This FlowSchema references the PriorityLevelConfiguration object named ${JSON.stringify(level)}`;
  const condition = {
    type: 'Dangling',
    status: exists ? 'False' : 'True',
    reason: exists ? 'Found' : 'NotFound',
    message: exists ? `${refers} and it exists` : `${refers} but there is no such object`,
  };
  const isKnown = (present: FlowSchema) => {
    const said = present.status?.conditions?.find(({ type }) => type === condition.type);
    return said?.status === condition.status && said.message === condition.message;
  };
  if (isKnown(schema)) return;
  try {
    await changeExisting(registry, kinds, GROUP, 'flowschemas', '', schema.metadata?.name ?? '', (object) => {
      const present = object as FlowSchema;
      if (isKnown(present)) return undefined;
      const others = (present.status?.conditions ?? []).filter(({ type }) => type !== condition.type);
      const now = rfc3339(clock.now());
      const conditions = [...others, { ...condition, lastTransitionTime: now }];
      return { ...present, status: { ...present.status, conditions } } as ApiObject;
    });
  } catch (error) {
    // Deleted meanwhile: there is nothing to say about it any more.
    if (!isNotFound(error)) throw error;
  }
}
