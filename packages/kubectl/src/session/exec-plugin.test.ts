import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemClock } from '@wherry/daemon';
import { expect, it, onTestFinished } from 'vitest';
import { ExecPluginTransport } from './exec-plugin.ts';

const apiVersion = 'client.authentication.k8s.io/v1';
const allowing = (command) => ({ credentialPluginPolicy: 'Allowlist', credentialPluginAllowlist: [{ command }] });

it.each([
  [{}, 'bin', true],
  [{ credentialPluginPolicy: 'DenyAll' }, 'bin', false],
  [allowing('login'), 'bin', true],
  [allowing('other'), 'bin', false],
  [allowing('login'), 'elsewhere', false],
])('with the preferences %j, a plugin that finds "login" in %s runs: %s', async (preferences, found, runs) => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-plugin-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const credential = JSON.stringify({ apiVersion, status: { token: 'secret' } });
  for (const name of ['bin', 'elsewhere']) {
    mkdirSync(join(folder, name));
    writeFileSync(join(folder, name, 'login'), `#!/bin/sh\n: > '${folder}/ran'; echo '${credential}'`, { mode: 0o755 });
  }
  const KUBERC = join(folder, 'kuberc');
  writeFileSync(
    KUBERC,
    JSON.stringify({ apiVersion: 'kubectl.config.k8s.io/v1beta1', kind: 'Preference', ...preferences }),
  );
  const context = { environment: { KUBERC, PATH: join(folder, 'bin') }, clock: systemClock };
  const env = [{ name: 'PATH', value: join(folder, found) }];
  const exec = { apiVersion, command: 'login', interactiveMode: 'Never', env };
  const transport = new ExecPluginTransport(
    context,
    { server: 'https://unused.invalid' },
    { exec, folder, cluster: {} },
  );

  const token = await transport.authenticate().then(
    (connection) => connection.token,
    (error) => error.message,
  );

  expect(token).toMatch(runs ? /^secret$/ : /not (allowed|permitted)/);
  expect(existsSync(join(folder, 'ran'))).toBe(runs);
});
