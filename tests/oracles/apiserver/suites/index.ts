import type { Suite } from '../cases.ts';
import { addresses } from './addresses.ts';
import { admission } from './admission.ts';
import { collections } from './collections.ts';
import { emptyValues } from './empty-values.ts';
import { extremes } from './extremes.ts';
import { serviceFamilies } from './families.ts';
import { invalidObjects } from './invalid-objects.ts';
import { invalidUpdates } from './invalid-updates.ts';
import { lifecycle } from './lifecycle.ts';
import { namespaceLimits } from './limits.ts';
import { permissions } from './permissions.ts';
import { podCertificates } from './pod-certificates.ts';
import { randomBlanks } from './random-blanks.ts';
import { requests } from './requests.ts';
import { stories } from './stories.ts';
import { subresourcePatches, subresourceWrites } from './subresource-writes.ts';
import { subresources } from './subresources.ts';
import { versions } from './versions.ts';

export const suites: Readonly<Record<string, Suite>> = {
  requests,
  stories,
  extremes,
  'empty-values': emptyValues,
  'random-blanks': randomBlanks,
  collections,
  admission,
  permissions,
  'pod-certificates': podCertificates,
  limits: namespaceLimits,
  subresources,
  'subresource-writes': subresourceWrites,
  'subresource-patches': subresourcePatches,
  addresses,
  families: serviceFamilies,
  lifecycle,
  versions,
  'invalid-objects': invalidObjects,
  'invalid-updates': invalidUpdates,
};
