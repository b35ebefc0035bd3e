import { resources, resourceTable } from '@wherry/api';
import { expect, test } from 'vitest';
import { readRuntimeConfig } from './runtime-config.ts';

const { pods, jobs, cronjobs } = resources;

test.each([
  ['api/all=true', [pods, jobs, cronjobs]],
  ['batch/v1=false', [pods]],
  ['batch/v1/jobs,batch/v1=false', [pods, jobs]],
  ['batch/v1/jobs=0', [pods, cronjobs]],
  ['api/v1=true,api/ga=false', [pods]],
  ['api/beta=false', [pods, jobs, cronjobs]],
])('--runtime-config=%s', (flag, served) => {
  const { isServed, warnings } = readRuntimeConfig(flag.split(','));
  expect([pods, jobs, cronjobs].filter(isServed)).toEqual(served);
  expect(warnings).toEqual([]);
});

test.each([
  [[], []],
  [['api/beta=true'], ['v1beta1']],
  [['admissionregistration.k8s.io/v1alpha1'], ['v1alpha1']],
  [['api/all=true'], ['v1beta1', 'v1alpha1']],
])('with %j, MutatingAdmissionPolicies are served as v1 and %j', (entries, further) => {
  const versions = resourceTable.filter(({ resource }) => resource === 'mutatingadmissionpolicies');
  const served = versions.filter(readRuntimeConfig(entries).isServed);
  expect(served.map(({ version }) => version)).toEqual(['v1', ...further]);
});

test('an API that does not exist is warned of, and a value that is no boolean is refused', () => {
  expect(readRuntimeConfig(['batch/v9=true', 'batch/v8=false']).warnings).toEqual([
    '--runtime-config batch/v9 has no effect: this server has no such API',
  ]);
  expect(() => readRuntimeConfig(['batch/v1=no'])).toThrow('invalid value of batch/v1: no');
});
