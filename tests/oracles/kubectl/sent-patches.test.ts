// What `apply`, `diff` and `edit` send for manifests with random blanks, while another writer changes the objects too.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { type Random, shuffled } from '@wherry/daemon';
import { dump } from 'js-yaml';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { officialApiServerProgram, officialFolder } from '../../harness/official-programs.ts';
import { repository } from '../../harness/repository.ts';
import { run } from '../../harness/run.ts';
import type { ApiRequest } from '../apiserver/api-client.ts';
import { Blanks, pick } from '../apiserver/blanks.ts';
import { type Material, namespace, resourceOf } from '../apiserver/cases.ts';
import { prepareServers } from '../apiserver/compare-servers.ts';
import { collectionPath } from '../apiserver/resources.ts';
import type { Sample } from '../apiserver/samples.ts';
import { clientsOf, type Servers, startServers, stopServers } from '../apiserver/servers.ts';
import { randomFor, suitedSamples } from '../apiserver/suites/random-blanks.ts';
import { WriteRecorder } from './write-recorder.ts';

const OBJECTS_PER_SAMPLE = 3;
/** Custom resources have a kind of patch of their own, and few samples. */
const OBJECTS_PER_CUSTOM_SAMPLE = 25;
const ROUNDS = 5;
const EDITS = 30;
const SHOWN_MAX = 3;
const TIMEOUT_MS = 1_800_000;

const clients = await officialFolder(['kubectl']);
const server = await officialApiServerProgram();

interface Subject {
  readonly name: string;
  readonly path: string;
  readonly object: Sample;
  readonly random: Random;
  readonly blanks: Blanks;
}

describe.runIf(clients && server)('wherry sends what kubectl sends', { timeout: TIMEOUT_MS }, () => {
  let folder: string;
  let servers: Servers;
  let material: Material;
  let recorder: WriteRecorder;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'wherry-test-patches-'));
    servers = await startServers(server ?? '');
    material = await prepareServers(servers);
    recorder = new WriteRecorder(servers.official);
    const kubeconfig = {
      clusters: [{ name: 'recorder', cluster: { server: await recorder.listen() } }],
      users: [{ name: 'anonymous', user: {} }],
      contexts: [{ name: 'work', context: { cluster: 'recorder', user: 'anonymous', namespace } }],
      'current-context': 'work',
    };
    writeFileSync(join(folder, 'kubeconfig'), JSON.stringify(kubeconfig));
  }, TIMEOUT_MS);
  afterAll(async () => {
    recorder?.close();
    for (const client of clientsOf(servers)) {
      client.close();
    }
    await stopServers();
    rmSync(folder, { recursive: true, force: true });
  });

  function subjectsOf(prefix: string): readonly Subject[] {
    return suitedSamples(material).flatMap((sample, sampleIndex) =>
      Array.from({ length: sample.kind === 'Box' ? OBJECTS_PER_CUSTOM_SAMPLE : OBJECTS_PER_SAMPLE }, (_, index) => {
        const name = `${prefix}-${sample.kind.toLowerCase()}-${sampleIndex}-${index}`;
        const random = randomFor(name);
        const path = `${collectionPath(resourceOf(material, sample), namespace)}/${name}`;
        const object = { ...sample, metadata: { ...sample.metadata, name } };
        return { name, path, object, random, blanks: new Blanks(random, material.schemas, sample) };
      }),
    );
  }

  /** Runs a command of both programs on a file. @returns kubectl's writes, and those that differ */
  async function compare(args: readonly string[], objects: readonly object[]) {
    const file = join(folder, 'objects.yaml');
    writeFileSync(file, objects.map((object) => dump(object, { noRefs: true })).join('---\n'));
    const environment = {
      HOME: folder,
      TMPDIR: folder,
      WHERRY_HOME: folder,
      KUBECONFIG: join(folder, 'kubeconfig'),
      KUBE_EDITOR: `cp ${file}`,
      KUBECTL_EXTERNAL_DIFF: 'true',
      GOGC: 'off',
      GOMEMLIMIT: '512MiB',
    };
    const writesOf = async (program: string) => {
      const { stderr } = await run(program, args, { cwd: folder, environment, timeoutMs: TIMEOUT_MS });
      expect(stderr, 'a crash hides the writes that would follow').not.toMatch(/^(?:panic:| {4}at )/m);
      return recorder.take();
    };
    const official = await writesOf(join(clients, 'kubectl'));
    const own = await writesOf(join(repository, 'wherry'));
    const differences = [...new Set([...official.keys(), ...own.keys()])]
      .map((name) => ({ name, kubectl: comparedPart(official.get(name)), wherry: comparedPart(own.get(name)) }))
      .filter(({ kubectl, wherry }) => !isDeepStrictEqual(kubectl, wherry));
    return { writes: official, differences };
  }

  function expectNone(differences: readonly { name: string; kubectl: unknown; wherry: unknown }[]): void {
    const sentBy = (program: 'kubectl' | 'wherry') =>
      differences.slice(0, SHOWN_MAX).map((each) => [each.name, each[program]]);
    expect(sentBy('wherry')).toEqual(sentBy('kubectl'));
  }

  test('apply and diff', async () => {
    const subjects = subjectsOf('applied');
    let manifests: readonly Sample[] = subjects.map(({ object }) => object);
    let patchCount = 0;
    for (let round = 0; round < ROUNDS; round++) {
      // Some manifests are applied again as they are.
      manifests = subjects.map((subject, index) =>
        subject.random.next() < 0.25 ? manifests[index] : variantOf(subject, subject.object),
      );
      const applied = await compare(['apply', '-f', 'objects.yaml'], manifests);
      expectNone(applied.differences);
      // `diff` ends at the first manifest of which no patch can be made.
      const usable = manifests.filter(({ metadata }) => applied.writes.has(metadata.name));
      const diffed = await compare(['diff', '-f', 'objects.yaml'], usable);
      expectNone(diffed.differences);
      patchCount += [...applied.writes.values(), ...diffed.writes.values()].filter(isPatch).length;
      for (const write of applied.writes.values()) {
        await servers.official.send(write);
      }
      for (const subject of subjects) {
        if (subject.random.next() < 0.4) {
          await servers.official.send(writeOfAnother(subject));
        }
      }
    }
    expect(patchCount).toBeGreaterThan(subjects.length * 2);
  });

  test('edit', async () => {
    let patchCount = 0;
    for (const subject of shuffled(randomFor('edit'), subjectsOf('edited')).slice(0, EDITS)) {
      const { path, object, name } = subject;
      const created = await servers.official.send({ method: 'POST', path: join(path, '..'), body: object });
      expect(created.status, String(created.body)).toBe(201);
      const live = JSON.parse(String(created.body));
      delete live.metadata.managedFields;
      const resource = resourceOf(material, object);
      const type = [resource.name, ...resource.apiVersion.split('/').reverse()].join('.').replace(/^(\w+)\.v1$/, '$1');
      const { writes, differences } = await compare(['edit', type, name], [variantOf(subject, live)]);
      expectNone(differences);
      patchCount += writes.size;
    }
    expect(patchCount).toBeGreaterThan(EDITS / 4);
  });
});

const isPatch = ({ method }: ApiRequest): boolean => method === 'PATCH';

/** With blanks, and now and then with its lists in another order and an item twice. */
function variantOf({ random, blanks }: Subject, object: object): Sample {
  const rearranged = (_name: string, value: unknown): unknown => {
    if (!Array.isArray(value) || value.length === 0 || random.next() > 0.1) {
      return value;
    }
    return shuffled(random, random.next() < 0.3 ? [...value, pick(random, value)] : value);
  };
  const copy = JSON.parse(JSON.stringify(object, rearranged));
  return blanks.scatter(copy, 4, (each) => blanks.drawFitting(each)) as Sample;
}

function writeOfAnother(subject: Subject): ApiRequest {
  const headers = { 'content-type': 'application/merge-patch+json' };
  return { method: 'PATCH', path: subject.path, headers, body: variantOf(subject, subject.object) };
}

/**
 * kubectl's `diff` puts the revision into its patch and sends no empty one. Wherry's compares the revision of the
 * answer, and always asks.
 */
function comparedPart(write: ApiRequest | undefined): ApiRequest | undefined {
  if (write === undefined || !isPatch(write)) {
    return write;
  }
  const { metadata, ...rest } = write.body as Sample;
  if (metadata?.resourceVersion === undefined) {
    return Object.keys(write.body).length === 0 ? undefined : write;
  }
  const { resourceVersion: _, ...others } = metadata;
  return { ...write, body: Object.keys(others).length === 0 ? rest : { ...rest, metadata: others } };
}
