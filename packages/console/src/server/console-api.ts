import { messageOf, ownValue } from '@wherry/formats';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { Refused } from '../cluster/console-host.ts';
import { existingPartition } from '../cluster/fault-view.ts';
import { daemonLog, deletePod, inspect, logs, revealSecret, search, why } from '../monitor/inspect.ts';
import type { Monitor } from '../monitor/monitor.ts';
import type { FaultOrder } from '../view/view.ts';

/** The console's routes, without a server. Both methods reject with `Refused`. */
export interface ConsoleApi {
  /** @param pathWithQuery such as `view?revision=5` */
  get(pathWithQuery: string): Promise<unknown>;
  post(path: string, body: unknown): Promise<unknown>;
}

interface Route {
  /** The JSON Schema of the query or the body. */
  readonly schema: object;
  answer(monitor: Monitor, input: never): unknown;
}

type Query = { readonly key: string; readonly revision?: number };

const text = { type: 'string', maxLength: 2_000 };
const flag = { type: 'boolean' };
const startingWith = (prefix: string) => ({ ...text, pattern: `^${prefix}` });

function route<Input>(required: object, optional: object, answer: (monitor: Monitor, input: Input) => unknown): Route {
  const properties = { ...required, ...optional };
  const schema = { type: 'object', properties, required: Object.keys(required), additionalProperties: false };
  return { schema, answer };
}

const past = { revision: { type: 'integer', minimum: 1 } };
const time = { atMs: { type: 'integer' } };
const keyed = (answer: (monitor: Monitor, query: Query) => unknown) => route({ key: text }, past, answer);

const reads: Readonly<Record<string, Route>> = {
  view: route<{ revision?: number; atMs?: number }>({}, { ...past, ...time }, (monitor, query) =>
    monitor.view(query.revision, query.atMs),
  ),
  search: keyed((monitor, { key, revision }) => search(monitor, key, revision)),
  object: keyed((monitor, { key, revision }) => inspect(monitor, key, revision)),
  logs: keyed((monitor, { key }) => logs(monitor, key)),
  why: keyed(async (monitor, { key }) => [await why(monitor, key)]),
  'daemon-log': route<{ key: string; atMs?: number }>({ key: text }, time, async (monitor, { key, atMs }) => [
    await daemonLog(monitor, key, atMs),
  ]),
  experiments: route({}, past, ({ host }) => host.experiments()),
};

/** Whatever changes the cluster or shows a Secret's values. */
const commands: Readonly<Record<string, Route>> = {
  fault: route<FaultOrder>(
    { kind: text, targets: { type: 'array', items: text, maxItems: 2 }, for: text },
    { delay: text, percent: text },
    async ({ cluster, daemons }, order) => {
      const same = existingPartition(order, cluster.faults(), daemons.samples.last?.daemons ?? []);
      if (same !== undefined) {
        throw new Refused(409, `That link is cut already, by “${same.text}”.`);
      }
      await cluster.beginFault(order);
      daemons.noteFaults();
    },
  ),
  undo: route<{ id: string }>({ id: text }, {}, async ({ cluster, daemons }, { id }) => {
    daemons.noteFaults();
    await cluster.endFault(id);
    daemons.noteFaults();
  }),
  revive: route<{ daemon: string }>({ daemon: text }, {}, ({ cluster }, { daemon }) => cluster.revive(daemon)),
  reveal: route<Query>({ key: startingWith('secrets/') }, {}, (monitor, { key }) => revealSecret(monitor, key)),
  delete: route<Query & { force: boolean }>(
    { key: startingWith('pods/'), force: flag },
    {},
    (monitor, { key, force }) => deletePod(monitor, key, force),
  ),
  traffic: route<Partial<Query>>({}, { key: startingWith('services/') }, ({ traffic }, { key }) => traffic.send(key)),
  run: route<{ name: string; here: boolean }>({ name: text, here: flag }, {}, ({ experiments }, { name, here }) =>
    experiments.start(name, here),
  ),
  stop: route({}, {}, ({ experiments }) => experiments.stop()),
};

export function consoleApi(monitor: Monitor): ConsoleApi {
  // As in fastify, values are coerced and unknown properties are removed.
  const ajv = new Ajv2020({ coerceTypes: 'array', removeAdditional: true, validateSchema: false, meta: false });
  const answer = async (routes: typeof reads, path: string, dataVar: string, input: unknown): Promise<unknown> => {
    const found = ownValue(routes, path);
    if (found === undefined) {
      throw new Refused(404, `The console has no route "${path}".`);
    }
    if (!ajv.validate(found.schema, input)) {
      throw new Refused(400, ajv.errorsText(ajv.errors, { dataVar }));
    }
    try {
      return (await found.answer(monitor, input as never)) ?? {};
    } catch (error) {
      throw error instanceof Refused ? error : new Refused(500, messageOf(error), { cause: error });
    }
  };
  return {
    get(pathWithQuery) {
      const [path = '', query] = pathWithQuery.split(/\?(.*)/s);
      return answer(reads, path, 'querystring', Object.fromEntries(new URLSearchParams(query)));
    },
    post: (path, body) => answer(commands, path, 'body', structuredClone(body)),
  };
}
