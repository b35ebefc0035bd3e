// Upstream: k8s.io/apiserver/pkg/admission/plugin/webhook/config/kubeconfig.go.
import { quote } from '@wherry/api';
import { decodeStrictFile, type Source } from '@wherry/client';

const forms = [{ apiVersion: 'apiserver.config.k8s.io/v1', kind: 'WebhookAdmissionConfiguration' }] as const;
const shape = { kubeConfigFile: 'string', staticManifestsDir: 'string' } as const;

/**
 * @returns undefined if the file names no kubeconfig
 * @throws Error that names the field
 */
export function readKubeconfigPath(source: Source): string | undefined {
  const { kubeConfigFile = '', staticManifestsDir = '' } = decodeStrictFile(source, forms, shape);
  if (staticManifestsDir !== '') {
    throw new Error('staticManifestsDir: Forbidden: Wherry lacks the feature ManifestBasedAdmissionControlConfig');
  }
  if (kubeConfigFile !== '' && !kubeConfigFile.startsWith('/')) {
    throw new Error(`kubeConfigFile: Invalid value: ${quote(kubeConfigFile)}: must be an absolute file path`);
  }
  return kubeConfigFile || undefined;
}
