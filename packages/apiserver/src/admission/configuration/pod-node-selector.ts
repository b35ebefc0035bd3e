// Upstream: readConfig in plugin/pkg/admission/podnodeselector/admission.go.
import { dns1123LabelProblems } from '@wherry/api';
import { decodeFields, decodeText, readYaml, type Source, type Warn } from '@wherry/client';
import { messageOf } from '@wherry/formats';

const shape = {
  podNodeSelectorPluginConfig: { '*': 'any' },
  /** The legacy form of the admission file has the parts of both plugins. */
  imagePolicy: 'any',
} as const;

/**
 * This part has no kind, and the case of its key does not matter. Upstream takes the first document that it can read,
 * and starts without selectors if there is none.
 */
export function readNodeSelectors(source: Source, warn: Warn): Readonly<Record<string, string>> {
  const documents = decodeText(source).split(/^---[ \t]*\r?$/m);
  for (const text of documents.filter((each) => each !== '')) {
    try {
      return selectorsOf(text, warn);
    } catch (error) {
      warn(`a document has no effect: ${messageOf(error)}`);
    }
  }
  return {};
}

function selectorsOf(text: string, warn: Warn): Readonly<Record<string, string>> {
  const { fields, problems } = decodeFields(readYaml(text), shape, true);
  for (const problem of problems) {
    warn(problem);
  }
  const { podNodeSelectorPluginConfig: selectors } = fields;
  if (selectors === undefined) {
    warn('it has no effect: podNodeSelectorPluginConfig is missing');
  }
  for (const key of Object.keys(selectors ?? {})) {
    if (key === 'clusterDefaultNodeSelector' || dns1123LabelProblems(key).length === 0) {
      continue;
    }
    warn(`"${key}" has no effect: it is neither clusterDefaultNodeSelector nor the name of a namespace`);
  }
  // A value that is no selector refuses the pods that it applies to.
  const asText = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));
  return Object.fromEntries(Object.entries(selectors ?? {}).map(([name, value]) => [name, asText(value ?? '')]));
}
