// Upstream: plugin/pkg/admission/podnodeselector.
import { forbidden, internalError, labelValueProblems, type Pod, qualifiedNameProblems, resources } from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { type AdmissionAttributes, displayName, isCreate, type PluginHooks } from '../chain.ts';

const ANNOTATION = 'scheduler.alpha.kubernetes.io/node-selector';

/** Adds its namespace's node selector to a new pod. The configuration has a default, and what each namespace may select. */
export function podNodeSelector(selectors: Readonly<Record<string, string>>, reader: ObjectReader): PluginHooks {
  const configured = new Map(Object.entries(selectors));

  /** @throws StatusError Forbidden */
  async function mergedSelector(attributes: AdmissionAttributes, pod: Pod): Promise<ReadonlyMap<string, string>> {
    const refusal = (reason: string): Error =>
      forbidden(attributes.storedKind, displayName(attributes), `pod node label selector ${reason}`);
    const namespace = await reader.readExisting(resources.namespaces, '', attributes.namespace);
    const selector = labelsOf(
      namespace.metadata.annotations?.[ANNOTATION] ?? configured.get('clusterDefaultNodeSelector'),
    );
    for (const [key, value] of Object.entries(pod.spec?.nodeSelector ?? {})) {
      if ((selector.get(key) ?? value) !== value) {
        throw refusal('conflicts with its namespace node label selector');
      }
      selector.set(key, value);
    }
    const allowed = labelsOf(configured.get(attributes.namespace));
    if (allowed.size > 0 && [...selector].some(([key, value]) => allowed.get(key) !== value)) {
      throw refusal('labels conflict with its namespace whitelist');
    }
    return selector;
  }

  return {
    resources: ['/pods'],
    async admit(attributes, pod: Pod) {
      if (!isCreate(attributes) || pod.spec === undefined) {
        return pod;
      }
      const selector = await mergedSelector(attributes, pod);
      return selector.size === 0 ? pod : { ...pod, spec: { ...pod.spec, nodeSelector: Object.fromEntries(selector) } };
    },
    async validate(attributes) {
      if (isCreate(attributes)) {
        await mergedSelector(attributes, attributes.object ?? {});
      }
    },
  };
}

/** Reads `key=value,key=value`. */
function labelsOf(text = ''): Map<string, string> {
  const labels = new Map<string, string>();
  for (const pair of text === '' ? [] : text.split(',')) {
    const [key = '', value, ...more] = pair.split('=');
    if (value === undefined || more.length > 0) {
      throw internalError(`invalid selector: [${pair}]`);
    }
    const [problem] = [...qualifiedNameProblems(key.trim()), ...labelValueProblems(value.trim())];
    if (problem !== undefined) {
      throw internalError(`invalid selector: [${pair}]: ${problem}`);
    }
    labels.set(key.trim(), value.trim());
  }
  return labels;
}
