import { type Material, namespace } from './cases.ts';
import { defineKinds } from './definitions.ts';
import { readResources } from './resources.ts';
import { type Outcome, runCases } from './run-cases.ts';
import { readSamples } from './samples.ts';
import { Schemas } from './schema.ts';
import type { Servers } from './servers.ts';
import { suites } from './suites/index.ts';

const atOnce = 12;

export interface Selection {
  /** Undefined: all. */
  readonly kinds?: readonly string[] | undefined;
  /** Runs only every nth case. */
  readonly share?: number;
}

/** Sends one suite's requests to both servers. */
export async function compareServers(servers: Servers, name: string, selection: Selection = {}): Promise<Outcome> {
  const suite = suites[name];
  if (suite === undefined) throw new Error(`No suite "${name}"; there are ${Object.keys(suites).join(', ')}`);
  await makeNamespace(servers);
  const { kinds, share = 1 } = selection;
  const material: Material = {
    schemas: await Schemas.read(servers),
    samples: readSamples().filter(({ kind }) => kinds === undefined || kinds.includes(kind)),
    resources: await readResources(servers.official),
    ownResources: await readResources(servers.wherry),
  };
  const first = await runCases(servers, suite.prepare?.(material) ?? [], 1);
  const rest = await runCases(servers, oneIn(share, suite.cases(material)), atOnce);
  await runCases(servers, suite.cleanUp?.(material) ?? [], atOnce);
  return { compared: first.compared + rest.compared, findings: [...first.findings, ...rest.findings] };
}

function* oneIn<T>(share: number, all: Iterable<T>): Generator<T> {
  let at = 0;
  for (const item of all) if (at++ % share === 0) yield item;
}

/** Creates the namespace and what pods need in it, since no controller runs. */
async function makeNamespace(servers: Servers): Promise<void> {
  for (const server of Object.values(servers)) {
    await server.send({ method: 'POST', path: '/api/v1/namespaces', body: { metadata: { name: namespace } } });
    const path = `/api/v1/namespaces/${namespace}/serviceaccounts`;
    await server.send({ method: 'POST', path, body: { metadata: { name: 'default' } } });
    await defineKinds(server);
  }
  // `wherry up` creates a default StorageClass, which admission would add to claims.
  await servers.wherry.send({ method: 'DELETE', path: '/apis/storage.k8s.io/v1/storageclasses' });
}
