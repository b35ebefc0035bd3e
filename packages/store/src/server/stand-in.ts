import { platformName, type StandIn } from '@wherry/daemon';
import { ETCD_VERSION } from '../schema/limits.ts';

export const standIn: StandIn = {
  program: 'etcd',
  version: () =>
    [
      `etcd Version: ${ETCD_VERSION}`,
      "Git SHA: Not provided (this is Wherry's store)",
      `Go Version: node ${process.version}`,
      `Go OS/Arch: ${platformName()}`,
    ].join('\n'),
};
