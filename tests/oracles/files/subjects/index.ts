import type { Subject } from '../subject.ts';
import { admissionSubjects } from './admission.ts';
import { auditPolicy } from './audit-policy.ts';
import { authentication } from './authentication.ts';
import { authorization } from './authorization.ts';
import { encryption } from './encryption.ts';
import { kubeconfigSubjects } from './kubeconfigs.ts';
import { kubeletSubjects } from './kubelet.ts';
import { proxy } from './proxy.ts';
import { scheduler } from './scheduler.ts';

export const subjects: readonly Subject[] = [
  ...admissionSubjects,
  auditPolicy,
  authentication,
  authorization,
  encryption,
  ...kubeletSubjects,
  proxy,
  ...kubeconfigSubjects,
  scheduler,
];
