// Reads manifests as people keep them: a file, a folder with other files in it, or a kustomization.
import type { ApiObject } from '@wherry/api';
import { readDocuments, type Source, yamlProblem } from '@wherry/client';
import { isObject } from '@wherry/formats';
import type { ReadSource } from '../cluster/lab-cluster.ts';
import type { Assumptions } from './assumptions.ts';

const KUSTOMIZATION = /(^|\/)kustomization\.ya?ml$/;
const CHART = /(^|\/)Chart\.yaml$/;
const OBJECTS_MAX = 5_000;

const folderOf = (file: string): string => file.replace(/[^/]*$/, '');

/**
 * @param paths separated by commas, as after `-f`
 * @throws Error if they cannot be read, or have no objects
 */
export async function readManifests(
  paths: string,
  read: ReadSource,
  notes: Assumptions,
): Promise<readonly ApiObject[]> {
  const objects: ApiObject[] = [];
  for (const path of paths.split(',')) {
    const sources = await sourcesAt(path, read, notes);
    for (const [name, content] of sources) {
      objects.push(...objectsIn(name, content, sources.length > 1, notes));
    }
  }
  if (objects.length === 0 || objects.length > OBJECTS_MAX) {
    throw new Error(`${paths} has ${objects.length} objects, and must have 1 to ${OBJECTS_MAX}`);
  }
  return objects;
}

async function sourcesAt(path: string, read: ReadSource, notes: Assumptions): ReturnType<ReadSource> {
  const files = await read(path, true);
  const depthOf = (name: string) => name.split('/').length;
  const names = files.map(([name]) => name);
  const roots = names
    .filter((name) => KUSTOMIZATION.test(name) || CHART.test(name))
    .sort((a, b) => depthOf(a) - depthOf(b));
  const folders = [...new Set(roots.map(folderOf))];
  const plain = files.filter(([name]) => !folders.some((folder) => name.startsWith(folder)));
  const [root] = roots;
  if (root === undefined || plain.some(([, content]) => hasKind(content))) {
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

const hasKind = (content: Source): boolean => /^[ -]*"?kind"?:/m.test(Buffer.from(content).toString());

/** @param isAmongOthers such a file may be anything, such as a chart's values */
function objectsIn(name: string, content: Source, isAmongOthers: boolean, notes: Assumptions): readonly ApiObject[] {
  if (isAmongOthers && !hasKind(content)) {
    notes.add('Left out, as they are no manifests', name);
    return [];
  }
  let documents: readonly unknown[];
  try {
    documents = readDocuments(content);
  } catch (cause) {
    throw new Error(`cannot read ${name}: ${yamlProblem(cause)}`, { cause });
  }
  const flatten = (document: unknown): readonly ApiObject[] => {
    const { apiVersion, kind, metadata, items } = isObject(document) ? document : {};
    if (Array.isArray(items)) {
      // The items of a typed list may omit both.
      return items.flatMap((item) => flatten({ apiVersion, kind: String(kind).replace(/List$/, ''), ...item }));
    }
    const isNamed = isObject(metadata) && typeof (metadata['name'] ?? metadata['generateName']) === 'string';
    if (typeof apiVersion === 'string' && typeof kind === 'string' && isNamed) {
      return [document as ApiObject];
    }
    notes.add('Left out of these files: documents without an apiVersion, a kind or a name', name);
    return [];
  };
  return documents.flatMap(flatten);
}
