// Reads manifests as people keep them: a file, a folder with other files in it, or a kustomization.
import type { ApiObject } from '@wherry/api';
import { readDocuments, type Source, yamlProblem } from '@wherry/client';
import { isObject, omit } from '@wherry/formats';
import type { ReadSource } from '../cluster/cluster.ts';
import type { Assumptions } from './assumptions.ts';

const KUSTOMIZATION = /(^|\/)(kustomization\.ya?ml|Kustomization)$/;
const CHART = /(^|\/)Chart\.yaml$/;
const OBJECTS_MAX = 5_000;
/** Stays with an object through its copies, until `withoutSource` takes it off. */
const SOURCE_ANNOTATION = 'lab.wherry.io/source';

type Files = Awaited<ReturnType<ReadSource>>;

const folderOf = (file: string): string => file.replace(/[^/]*$/, '');

/** The file from which `readManifests` has the object. */
export const sourceOf = ({ metadata }: ApiObject): string | undefined => metadata?.annotations?.[SOURCE_ANNOTATION];

export function withoutSource(object: ApiObject): ApiObject {
  const annotations = omit(object.metadata?.annotations ?? {}, SOURCE_ANNOTATION);
  return { ...object, metadata: { ...object.metadata, annotations } };
}

/**
 * @param paths separated by commas, as after `-f`
 * @throws Error if they have no objects, or with a line for each file that cannot be read
 */
export async function readManifests(
  paths: string,
  read: ReadSource,
  notes: Assumptions,
): Promise<readonly ApiObject[]> {
  const objects: ApiObject[] = [];
  const problems: string[] = [];
  for (const path of paths.split(',')) {
    const files = await filesAt(path, read, notes);
    for (const [name, content] of files) {
      const found = contentOf(name, content);
      if (files.length > 1 && !found.isManifest) {
        notes.add('Left out, as they are no manifests', name);
      } else if (found.problem !== undefined) {
        problems.push(`cannot read ${name}: ${found.problem}`);
      } else if (found.hasOthers) {
        notes.add('Left out of these files: documents without an apiVersion, a kind or a name', name);
      }
      objects.push(...found.objects);
    }
  }
  if (problems.length > 0) {
    throw new Error(problems.join('\n'));
  }
  if (objects.length === 0 || objects.length > OBJECTS_MAX) {
    throw new Error(`${paths} has ${objects.length} objects, and must have 1 to ${OBJECTS_MAX}`);
  }
  return objects;
}

async function filesAt(path: string, read: ReadSource, notes: Assumptions): Promise<Files> {
  const files = await withBareKustomizations(path, read);
  const depthOf = (name: string) => name.split('/').length;
  const names = files.map(([name]) => name);
  const roots = names
    .filter((name) => KUSTOMIZATION.test(name) || CHART.test(name))
    .sort((a, b) => depthOf(a) - depthOf(b));
  const folders = [...new Set(roots.map(folderOf))];
  const plain = files.filter(([name]) => !folders.some((folder) => name.startsWith(folder)));
  const [root] = roots;
  if (root === undefined || plain.some(([name, content]) => contentOf(name, content).isManifest)) {
    notes.add('Left out, as charts or kustomizations of their own', ...folders);
    return plain;
  }
  const own = folderOf(root);
  if (!folders.every((folder) => folder.startsWith(own))) {
    throw new Error(`${path} has several kustomizations or charts: name one of ${folders.join(', ')}`);
  }
  if (CHART.test(root)) {
    throw new Error(`${own || path} is a Helm chart: give the output of "helm template"`);
  }
  return read({ kustomization: own || '.' }, false);
}

/** A folder's listing has only files with an extension, and `Kustomization` has none. */
async function withBareKustomizations(path: string, read: ReadSource): Promise<Files> {
  const mayBeFolder = path !== '-' && !/^https?:\/\//.test(path);
  // A pattern that matches nothing is an error to `read`.
  const bare = mayBeFolder ? await read(`${path}/**/Kustomization`, false).catch(() => []) : [];
  try {
    return [...bare, ...(await read(path, true))];
  } catch (error) {
    // A kustomization needs no other file beside it.
    if (bare.length === 0) {
      throw error;
    }
    return bare;
  }
}

interface Content {
  readonly objects: readonly ApiObject[];
  /** Whether the content has documents that are not objects. */
  readonly hasOthers: boolean;
  /** False for what may be anything, such as a chart's values. */
  readonly isManifest: boolean;
  /** Why the content cannot be parsed. */
  readonly problem?: string;
}

function contentOf(name: string, content: Source): Content {
  let documents: readonly unknown[];
  try {
    documents = readDocuments(content).flatMap(flatten);
  } catch (cause) {
    const isManifest = /(^|[\s{,])["']?kind["']?\s*:/.test(Buffer.from(content).toString());
    return { objects: [], hasOthers: false, isManifest, problem: yamlProblem(cause) };
  }
  const objects = documents.filter(isNamedObject).map((object) => {
    const annotations = { ...object.metadata?.annotations, [SOURCE_ANNOTATION]: name };
    return { ...object, metadata: { ...object.metadata, annotations } };
  });
  const isManifest = documents.some((each) => isObject(each) && 'apiVersion' in each && 'kind' in each);
  return { objects, hasOthers: objects.length < documents.length, isManifest };
}

function flatten(document: unknown): readonly unknown[] {
  const { apiVersion, kind, items } = isObject(document) ? document : {};
  if (!Array.isArray(items)) {
    return [document];
  }
  // The items of a typed list may omit both.
  return items.flatMap((item) => flatten({ apiVersion, kind: String(kind).replace(/List$/, ''), ...item }));
}

function isNamedObject(document: unknown): document is ApiObject {
  const { apiVersion, kind, metadata } = isObject(document) ? document : {};
  const isNamed = isObject(metadata) && typeof (metadata['name'] ?? metadata['generateName']) === 'string';
  return typeof apiVersion === 'string' && typeof kind === 'string' && isNamed;
}
