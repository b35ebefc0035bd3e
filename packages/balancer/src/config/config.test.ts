import { parseFlags } from '@wherry/daemon';
import { describe, expect, it } from 'vitest';
import { flags, readConfig } from './config.ts';

const read = (...argv: string[]) => readConfig(parseFlags(flags, ['--backend-ca-file=ca.crt', ...argv]));

describe('readConfig', () => {
  it('accepts several addresses', () => {
    const config = read('--listen=0.0.0.0:6443', '--listen=[::]:6443', '--backend=a:1', '--backend=b:1');
    expect(config.listen.map(({ text }) => text)).toEqual(['0.0.0.0:6443', '[::]:6443']);
    expect(config.backends.map(({ text }) => text)).toEqual(['a:1', 'b:1']);
  });

  it('has the defaults of HAProxy as configured in kubernetes/kubeadm, docs/ha-considerations.md', () => {
    expect(parseFlags(flags, ['--listen=a:1', '--backend=b:1'])).toMatchObject({
      'health-check-timeout': 10_000, // timeout check
      'connect-timeout': 5_000, // timeout connect
      // The guide leaves these to HAProxy: DEF_CHKINTR, DEF_FALLTIME and DEF_RISETIME in its defaults.h.
      'health-check-interval': 2_000,
      'unhealthy-threshold': 3,
      'healthy-threshold': 2,
    });
  });

  it('reports all problems at once', () => {
    const wrong = ['--listen=here', '--backend=a:1', '--backend=a:1', '--shutdown-grace-period=10s'];
    expect(() => read(...wrong, '--health-check-path=readyz', '--health-check-timeout=1ms')).toThrow(
      [
        '--listen is "here", must be HOST:PORT',
        '--backend a:1 is given twice',
        '--health-check-timeout is 1ms, must be from 20ms to 1h0m0s',
        '--shutdown-grace-period is 10s, must be from 0s to 9s',
        '--health-check-path is "readyz", must be a path',
      ].join('\n'),
    );
  });

  it('rejects its own address as a backend, and too many backends', () => {
    expect(() => read('--listen=a:1', '--backend=a:1')).toThrow('--backend a:1 is this balancer itself');
    const many = Array.from({ length: 65 }, (_, index) => `--backend=a:${index + 2}`);
    expect(() => read('--listen=a:1', ...many)).toThrow('--backend is given 65 times, at most 64 are served');
  });
});
