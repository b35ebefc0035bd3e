// Upstream: sigs.k8s.io/controller-runtime/pkg/internal/testing/controlplane, defaultArgs of APIServer and Etcd.
import { join } from 'node:path';

/** The store's flags for those that envtest gives to etcd. A single member has no use for a port for peers. */
export function storeFlags(args: readonly string[]): readonly string[] {
  return ['--unsafe-no-tls', ...withoutFlag(args, 'listen-peer-urls')];
}

/** The API server's flags for those that envtest gives to kube-apiserver, with upstream's defaults where ours differ. */
export function apiserverFlags(args: readonly string[]): readonly string[] {
  const isGiven = (name: string): boolean => valuesOf(args, name).length > 0;
  const flags = [...withoutFlag(args, 'cert-dir')];
  const folder = valuesOf(args, 'cert-dir').at(-1);
  if (folder !== undefined && !isGiven('tls-cert-file')) {
    flags.push(`--tls-cert-file=${join(folder, 'apiserver.crt')}`);
    flags.push(`--tls-private-key-file=${join(folder, 'apiserver.key')}`);
  }
  if (!isGiven('anonymous-auth') && !isGiven('authentication-config')) flags.push('--anonymous-auth=true');
  if (!listOf(args, 'enable-admission-plugins').includes('NodeRestriction'))
    flags.push('--disable-admission-plugins=NodeRestriction');
  return flags;
}

/** envtest writes each flag as `--name=value`; the templates of older suites may have `--name value`. */
function valuesOf(args: readonly string[], name: string): readonly string[] {
  return args.flatMap((arg, index) => {
    if (arg === `--${name}`) return [args[index + 1] ?? ''];
    return arg.startsWith(`--${name}=`) ? [arg.slice(arg.indexOf('=') + 1)] : [];
  });
}

const listOf = (args: readonly string[], name: string): readonly string[] =>
  valuesOf(args, name).flatMap((value) => value.split(','));

/** Also drops the empty arguments that envtest's templates leave. */
function withoutFlag(args: readonly string[], name: string): readonly string[] {
  const flag = `--${name}`;
  return args.filter((arg, index) => arg !== '' && arg.split('=')[0] !== flag && args[index - 1] !== flag);
}
