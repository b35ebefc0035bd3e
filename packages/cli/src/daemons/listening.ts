import { type DaemonSpec, flagOf } from './spec.ts';

/**
 * `host:port` of the sockets that a daemon listens on. Where that is 0.0.0.0 it differs from `spec.addresses`, which
 * are what clients dial. Read from the flags, which a user may have overridden.
 */
export function listeningOn(spec: DaemonSpec): readonly string[] {
  const hosts = (flag: string, port: string): readonly string[] =>
    flagOf(spec, flag)
      .split(',')
      .map((host) => `${host.includes(':') ? `[${host}]` : host}:${flagOf(spec, port)}`);
  if (spec.kind === 'apiserver') return hosts('bind-address', 'secure-port');
  if (spec.kind === 'balancer') return flagOf(spec, 'listen').split(',');
  if (spec.kind === 'hollow-nodes' && spec.flags.includes('--address=0.0.0.0')) return hosts('address', 'port');
  return spec.addresses;
}
