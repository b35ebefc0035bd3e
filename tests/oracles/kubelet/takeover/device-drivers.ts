// A device plugin and a DRA driver, as one process on a node. A prepared claim is a file in /var/lib/prepared.
import { mkdir, rm, stat, writeFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { type DevicePlugin, startDevicePlugin } from '../../../../packages/kubelet/src/testing/device-plugin.ts';
import { serve } from '../../../harness/csi/serve.ts';
import { DRA_DRIVER, GPU, KUBELET_ROOT, PREPARED_FOLDER } from './pods.ts';

const socket = `${KUBELET_ROOT}/plugins_registry/${DRA_DRIVER}.sock`;
const devices = [{ requestNames: ['one'], poolName: 'pool', deviceName: 'device' }];

for (const folder of [PREPARED_FOLDER, `${KUBELET_ROOT}/plugins_registry`]) {
  await mkdir(folder, { recursive: true });
}
await rm(socket, { force: true });
await serve(socket, {
  'pluginregistration.Registration': {
    GetInfo: () => ({ type: 'DRAPlugin', name: DRA_DRIVER, endpoint: socket, supportedVersions: ['v1.DRAPlugin'] }),
    NotifyRegistrationStatus: () => ({}),
  },
  'k8s.io.kubelet.pkg.apis.dra.v1.DRAPlugin': {
    async NodePrepareResources({ claims: [{ name, uid }] }) {
      await writeFile(`${PREPARED_FOLDER}/${name}`, '');
      return { claims: { [uid]: { devices } } };
    },
    async NodeUnprepareResources({ claims: [{ name, uid }] }) {
      await rm(`${PREPARED_FOLDER}/${name}`, { force: true });
      return { claims: { [uid]: {} } };
    },
  },
});

// A device plugin registers again when a kubelet has made its socket anew.
let plugin: DevicePlugin | undefined;
let registeredWith: number | undefined;
for (;;) {
  try {
    const { ctimeMs } = await stat(`${KUBELET_ROOT}/device-plugins/kubelet.sock`);
    if (ctimeMs !== registeredWith) {
      plugin?.stop();
      plugin = await startDevicePlugin(KUBELET_ROOT, GPU, { gpu0: 'Healthy', gpu1: 'Healthy' });
      registeredWith = ctimeMs;
    }
  } catch (error) {
    process.stdout.write(`no kubelet takes the device plugin yet: ${error}\n`);
  }
  await sleep(1000);
}
