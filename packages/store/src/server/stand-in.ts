import { type FixedFlags, fixedLimit, type LogLevel, platformName, type StandIn } from '@wherry/daemon';
import { formatDuration, parseDuration } from '@wherry/formats';
import { ETCD_VERSION, GRPC_CALLS_MAX, GRPC_PING_INTERVAL_MS_MIN } from '../schema/limits.ts';
import { checkAsEtcd } from './etcd-refusals.ts';
import type { StoreFlags } from './flags.ts';
import { certificateFlags, plainLoopbackUrl } from './tls-flags.ts';

const securingFlags = ['auto-tls', 'peer-auto-tls', 'peer-cert-allowed-cn'];

export const standIn: StandIn = {
  program: 'etcd',
  defaults({ texts }) {
    const hasTls = [...certificateFlags, ...securingFlags].some((name) => texts.has(name));
    const clientUrls = (texts.get('listen-client-urls') ?? []).flatMap((text) => text.split(','));
    const isLocal = !texts.has('initial-cluster') && clientUrls.every((url) => plainLoopbackUrl.test(url));
    const requires = (side: string): boolean => Boolean(texts.get(`${side}trusted-ca-file`)?.at(-1));
    return {
      'data-dir': `${texts.get('name')?.at(-1) ?? 'default'}.etcd`,
      'watch-progress-notify-interval': 600_000,
      'listen-client-urls': ['http://localhost:2379'],
      'listen-peer-urls': ['http://localhost:2380'],
      'client-cert-auth': requires(''),
      'peer-client-cert-auth': requires('peer-'),
      'tls-min-version': 'TLS1.2',
      // Such a member serves only on loopback, and opens no port for peers.
      'unsafe-no-tls': !hasTls && isLocal,
    };
  },
  check: checkAsEtcd,
  version: () =>
    [
      `etcd Version: ${ETCD_VERSION}`,
      "Git SHA: Not provided (this is Wherry's store)",
      `Go Version: node ${process.version}`,
      `Go OS/Arch: ${platformName()}`,
    ].join('\n'),
};

export function logLevel({ 'log-level': level }: StoreFlags): LogLevel {
  return level === 'debug' || level === 'info' || level === 'warn' ? level : 'error';
}

/** In etcd 3.5 these names begin with `experimental-`. */
const formerlyExperimental = {
  'bootstrap-defrag-threshold-megabytes': 0,
  'compaction-batch-limit': 1000,
  'compaction-sleep-interval': '10ms',
  'downgrade-check-time': '5s',
  'enable-distributed-tracing': false,
  'memory-mlock': false,
  'warning-apply-duration': '100ms',
  'warning-unary-request-duration': '300ms',
};

export const fixedFlags: FixedFlags = {
  ignored: {
    ...formerlyExperimental,
    ...Object.fromEntries(Object.entries(formerlyExperimental).map(([name, value]) => [`experimental-${name}`, value])),
    'backend-batch-interval': '0s',
    'backend-batch-limit': 0,
    'backend-bbolt-freelist-type': 'map',
    'enable-grpc-gateway': false,
    'enable-log-rotation': false,
    'enable-v2': false,
    'experimental-enable-lease-checkpoint': false,
    'experimental-enable-lease-checkpoint-persist': false,
    'experimental-stop-grpc-service-on-defrag': false,
    'grpc-keepalive-interval': '2h',
    'grpc-keepalive-timeout': '20s',
    'initial-election-tick-advance': true,
    'log-format': 'json',
    'log-outputs': 'stderr',
    logger: 'zap',
    'max-snapshots': 5,
    'max-wals': 5,
    'self-signed-cert-validity': 1,
    'socket-reuse-address': true,
    'socket-reuse-port': false,
    'strict-reconfig-check': true,
  },
  oneWay: {
    'auth-token': { always: 'simple', isStricter: () => true, lacks: 'users in its store' },
    'experimental-max-learners': fixedLimit(1),
    'grpc-keepalive-min-time': {
      always: formatDuration(GRPC_PING_INTERVAL_MS_MIN),
      isStricter: (text) => (parseDuration(text) ?? 0) > GRPC_PING_INTERVAL_MS_MIN,
    },
    // etcd takes 0 for no limit.
    'max-concurrent-streams': {
      always: GRPC_CALLS_MAX,
      isStricter: (text) => text !== '0' && Number(text) < GRPC_CALLS_MAX,
    },
    'max-learners': fixedLimit(1),
  },
  refused: {
    'client-cert-allowed-hostname': '',
    'client-cert-file': '',
    'client-crl-file': '',
    'client-key-file': '',
    'config-file': '',
    cors: '*',
    discovery: '',
    'discovery-endpoints': '',
    'discovery-srv': '',
    'discovery-token': '',
    'experimental-peer-skip-client-san-verification': true,
    'force-new-cluster-bump-amount': 0,
    'host-whitelist': '*',
    'listen-client-http-urls': '',
    'peer-cert-allowed-hostname': '',
    'peer-client-cert-file': '',
    'peer-client-key-file': '',
    'peer-crl-file': '',
    'peer-skip-client-san-verification': true,
    proxy: 'off',
    'wal-dir': '',
  },
};
