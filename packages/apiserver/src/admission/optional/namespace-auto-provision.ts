// Upstream: plugin/pkg/admission/namespace/autoprovision.
import { forbidden, StatusError } from '@wherry/api';
import { displayName, type PluginHooks } from '../chain.ts';

/** @param ensureNamespace creates it as the API server's own user, unless it exists */
export function namespaceAutoProvision(ensureNamespace: (name: string) => Promise<unknown>): PluginHooks {
  return {
    async admit(attributes, object) {
      const { operation, dryRun, storedKind, namespace } = attributes;
      if (operation !== 'CREATE' || dryRun || !storedKind.namespaced) {
        return object;
      }
      try {
        await ensureNamespace(namespace);
      } catch (error) {
        throw error instanceof StatusError ? forbidden(storedKind, displayName(attributes), error.message) : error;
      }
      return object;
    },
  };
}
