import { runDaemon } from '@wherry/daemon';
import { flags } from './boot/flags.ts';
import { nodePlatform } from './boot/node-platform.ts';
import { startApiserver } from './boot/start.ts';
import { readRuntimeConfig } from './resources/runtime-config.ts';

runDaemon({
  name: 'kube-apiserver',
  standIn: {
    program: 'kube-apiserver',
    defaults: ({ texts }) => ({
      ...(!texts.has('authentication-config') && { 'anonymous-auth': true }),
      'scheduler-healthz-url': 'https://127.0.0.1:10259/healthz',
      'controller-manager-healthz-url': 'https://127.0.0.1:10257/healthz',
    }),
  },
  flags,
  featureGates: [
    'APIResponseCompression',
    'AuthorizePodWebsocketUpgradeCreatePermission',
    'MaxUnavailableStatefulSet',
    'WatchList',
  ],
  faultKinds: ['cache', 'watch', 'field', 'client'],
  cachesPods: 'serving',
  check(values) {
    if (!values['allow-privileged']) {
      throw new Error('Cannot turn --allow-privileged off: refuse such pods with Pod Security admission');
    }
    return readRuntimeConfig(values['runtime-config']).warnings;
  },
  start: async (values, host) => {
    await startApiserver(values, host, nodePlatform(host));
  },
});
