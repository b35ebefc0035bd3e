import { expect, it } from 'vitest';
import { migrateConfig, migrateRangeLabels } from './migrate.ts';

const gates = 'ClusterTrustBundle=true,ContainerStopSignals=true,MutatingAdmissionPolicy=true';
const policies = ['mutatingadmissionpolicies', 'mutatingadmissionpolicybindings'].map(
  (resource) => `admissionregistration.k8s.io/v1/${resource}=true`,
);

it.each([
  [{}, 1, 'mitigated'],
  [{}, 3, 'mitigated'],
  [{ failures: 'upstream' }, 3, 'upstream'],
  [{}, 4, undefined],
])('%j of format %d has the mode %s', (stored, formatVersion, failures) => {
  expect(migrateConfig(stored, formatVersion).failures).toBe(failures);
});

it('gives an earlier cluster the versions and gates that it had', () => {
  expect(migrateConfig({ nodes: 1, extraFlags: { store: { v: '4' } } }, 2).extraFlags).toEqual({
    store: { v: '4' },
    apiserver: { 'runtime-config': ['api/all=true', ...policies].join(), 'feature-gates': gates },
    kubelet: { 'feature-gates': gates },
  });
});

it('leaves off what the user has switched off', () => {
  const apiserver = {
    'runtime-config': 'api/all=false,v1=true',
    'feature-gates': 'AllAlpha=false,ClusterTrustBundle=false',
  };
  expect(migrateConfig({ nodes: 0, extraFlags: { apiserver } }, 1).extraFlags).toEqual({
    apiserver: {
      'runtime-config': 'api/all=false,v1=true',
      'feature-gates': 'MutatingAdmissionPolicy=true,AllAlpha=false,ClusterTrustBundle=false',
    },
  });
});

it('gives the official API server no flags', () => {
  expect(migrateConfig({ nodes: 1, official: { apiserver: {} } }, 1)).not.toHaveProperty('extraFlags');
});

it.each([
  [{ nodes: 1, runtime: 'docker' }, 3, [{ folder: '/', path: '/' }]],
  [{ nodes: 1, runtime: 'hollow' }, 3, undefined],
  [{ nodes: 0, runtime: 'docker' }, 3, undefined],
  [{ nodes: 1, runtime: 'docker' }, 4, undefined],
])('%j of format %d has the mounts %j', (stored, formatVersion, mounts) => {
  expect(migrateConfig(stored, formatVersion).mounts).toEqual(mounts);
});

it.each([
  [{}, undefined],
  [{ bindAddress: '192.0.2.2', tlsSans: ['api.example'] }, '192.0.2.2'],
  [{ tlsSans: ['api.example'] }, '0.0.0.0'],
  [{ extraFlags: { apiserver: { 'bind-address': '::' } } }, '0.0.0.0'],
  [{ extraFlags: { apiserver: { 'bind-address': '127.0.0.1' } } }, undefined],
])('an earlier %j has the bind address %s', (stored, address) => {
  expect(migrateConfig(stored, 3).bindAddress).toBe(address);
});

it('keeps one identity for the controllers of a cluster of 0.2, and the ports that a cluster has', () => {
  const migrated = migrateConfig({ ports: { localPath: 1 } }, 1);
  expect(migrated).toMatchObject({ controllerAccounts: false, ports: { localPath: 1, metricsServer: 4443 } });
  expect(migrateConfig({ controllerAccounts: true }, 1).controllerAccounts).toBe(true);
});

it.each([
  [{}, '172.30.0.1', { pods: '10.244.0.0/16', services: '10.96.0.0/12' }],
  [{}, '172.30.2.1', { pods: '10.246.0.0/16', services: '10.96.0.0/12' }],
  [{ pods: '10.1.0.0/16', services: '10.2.0.0/16' }, '172.30.2.1', { pods: '10.1.0.0/16', services: '10.2.0.0/16' }],
])('a network with the labels %j and the gateway %s has the ranges %j', (labels, gateway, ranges) => {
  expect(migrateRangeLabels(labels, { gateway })).toEqual(ranges);
});
