import { type DaemonSpec, flagValue } from '../state/daemon-spec.ts';

/**
 * The `host:port` of each socket that a daemon listens on, read from its flags, which the user may have overridden. For
 * 0.0.0.0 this differs from `spec.addresses`, which clients dial.
 */
export function listeningOn(spec: DaemonSpec): readonly string[] {
  const hosts = (flag: string, port: string): readonly string[] =>
    flagValue(spec, flag)
      .split(',')
      .map((host) => `${host.includes(':') ? `[${host}]` : host}:${flagValue(spec, port)}`);
  if (['apiserver', 'scheduler', 'controller-manager'].includes(spec.kind)) {
    return hosts('bind-address', 'secure-port');
  }
  if (spec.kind === 'balancer') {
    return flagValue(spec, 'listen').split(',');
  }
  if (spec.kind === 'hollow-nodes' && spec.flags.includes('--address=0.0.0.0')) {
    return hosts('address', 'port');
  }
  return spec.addresses;
}
