// Upstream: k8s.io/apiserver/pkg/admission/plugin/webhook/config/kubeconfig.go.
import { quote } from '@wherry/api';
import { decodeTypedFile, parseTypedFile, type Source, type Warn } from '@wherry/client';

const format = {
  forms: [
    { apiVersion: 'apiserver.config.k8s.io/v1', kind: 'WebhookAdmissionConfiguration' },
    { apiVersion: 'apiserver.config.k8s.io/v1alpha1', kind: 'WebhookAdmission' },
  ],
  shape: { kubeConfigFile: 'string' },
} as const;

/** @throws Error that names the field */
export function readKubeconfigPath(source: Source, warn: Warn): string {
  const { kubeConfigFile = '' } = decodeTypedFile(parseTypedFile(source), format, warn);
  if (kubeConfigFile.startsWith('/')) {
    return kubeConfigFile;
  }
  throw new Error(`kubeConfigFile: Invalid value: ${quote(kubeConfigFile)}: must be an absolute file path`);
}
