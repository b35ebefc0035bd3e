import { expect, it, vi } from 'vitest';
import { ignoreUserSettings } from './user-settings.ts';

it('ignoreUserSettings replaces the umask and the locale, and keeps the path and proxies', () => {
  const kept = { PATH: '/bin', HTTPS_PROXY: 'http://proxy.test' };
  const own = { umask: vi.fn(), env: { ...kept, LC_ALL: 'de_DE.UTF-8', TAR_OPTIONS: '--no-same-permissions' } };
  ignoreUserSettings(own);
  expect(own.umask.mock.calls).toEqual([[0o022]]);
  expect(own.env).toEqual({ ...kept, LC_ALL: 'C' });
});
