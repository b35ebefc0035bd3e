import { type Case, type Material, namespace } from './cases.ts';
import { defineKinds } from './definitions.ts';
import { readResources } from './resources.ts';
import { CaseRunner, type Finding } from './run-cases.ts';
import { readSamples } from './samples.ts';
import { definitionsOf, Schemas } from './schema.ts';
import { askOfficial, clientsOf, type Servers } from './servers.ts';
import { suites } from './suites/index.ts';

const atOnce = 12;

export interface Selection {
  /** Undefined: all. */
  readonly kinds?: readonly string[] | undefined;
  /** Runs only the cases with these names. Undefined: all. */
  readonly names?: ReadonlySet<string> | undefined;
  /** Runs only every nth case. */
  readonly share?: number;
}

export interface Outcome {
  readonly suite: string;
  readonly answerCount: number;
  readonly eventCount: number;
  readonly findings: readonly Finding[];
  /** The names of the cases that ran. */
  readonly ran: ReadonlySet<string>;
  /** The names of all cases of the suite. Undefined if only those of some kinds were generated. */
  readonly all: ReadonlySet<string> | undefined;
}

/** Creates what every suite needs on both servers, and reads what suites build their cases from. */
export async function prepareServers(servers: Servers): Promise<Material> {
  await makeNamespace(servers);
  return {
    schemas: new Schemas(await askOfficial(servers, 'definitions', definitionsOf)),
    samples: readSamples(),
    resources: new Map(await askOfficial(servers, 'resources', async (server) => [...(await readResources(server))])),
    ownResources: await readResources(servers.wherry),
  };
}

/** Sends one suite's requests to both servers. */
export async function compareServers(
  servers: Servers,
  whole: Material,
  name: string,
  { kinds, names, share = 1 }: Selection = {},
): Promise<Outcome> {
  const suite = suites[name];
  if (suite === undefined) {
    throw new Error(`No suite "${name}"; there are ${Object.keys(suites).join(', ')}`);
  }
  const material = { ...whole, samples: whole.samples.filter(({ kind }) => kinds?.includes(kind) !== false) };
  const all = new Set<string>();
  const isSelected = (each: Case, index: number) => index % share === 0 && names?.has(each.name) !== false;
  const runner = new CaseRunner(servers, name);
  try {
    await runner.run(uniquelyNamed(suite.prepare?.(material) ?? [], all), 1);
    await runner.run(uniquelyNamed(suite.cases(material), all).filter(isSelected), atOnce);
    await runner.run(uniquelyNamed(suite.cleanUp?.(material) ?? [], all), atOnce);
  } finally {
    await runner.close();
  }
  const { answerCount, eventCount, findings, ran } = runner;
  return { suite: name, answerCount, eventCount, findings, ran, all: kinds === undefined ? all : undefined };
}

/** Numbers a case whose name is taken, and adds each name to those taken. */
function* uniquelyNamed(cases: Iterable<Case>, taken: Set<string>): Generator<Case> {
  for (const each of cases) {
    let { name } = each;
    for (let count = 2; taken.has(name); count += 1) {
      name = `${each.name} (${count})`;
    }
    taken.add(name);
    yield { ...each, name };
  }
}

/** Creates the namespace and what pods need in it, since no controller runs. */
async function makeNamespace(servers: Servers): Promise<void> {
  for (const server of clientsOf(servers)) {
    await server.send({ method: 'POST', path: '/api/v1/namespaces', body: { metadata: { name: namespace } } });
    const path = `/api/v1/namespaces/${namespace}/serviceaccounts`;
    await server.send({ method: 'POST', path, body: { metadata: { name: 'default' } } });
    await defineKinds(server);
  }
  // `wherry up` creates a default StorageClass, which admission would add to claims.
  await servers.wherry.send({ method: 'DELETE', path: '/apis/storage.k8s.io/v1/storageclasses' });
}
