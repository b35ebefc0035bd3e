// The outcomes of mistaken files are compared with the official server's in tests/oracles/files.
import { readCredentials } from '@wherry/client';
import { expect, it } from 'vitest';
import { defaultConfiguration, readAdmissionFile } from './admission-file.ts';

const HEAD = 'apiVersion: apiserver.config.k8s.io/v1\nkind: AdmissionConfiguration\n';
const SECURITY = 'apiVersion: pod-security.admission.config.k8s.io/v1\nkind: PodSecurityConfiguration\n';

async function read(text: string, others: Record<string, string> = {}, enable: string[] = []) {
  const files: Record<string, string> = { '/etc/admission.yaml': text, ...others };
  const warnings: string[] = [];
  const configuration = await readAdmissionFile('/etc/admission.yaml', {
    enable,
    disable: [],
    openCredentials: (user, folder) =>
      readCredentials(user, (path) => files[folder + path] ?? expect.unreachable(`no ${folder}${path}`)),
    readFile: async (path) => (path in files ? Buffer.from(files[path]) : Promise.reject(new Error(`no ${path}`))),
    logger: { warn: ({ configFile }, problem) => warnings.push(`${configFile}: ${problem}`) },
  });
  return { configuration, warnings };
}

it("reads a plugin's part from a file beside it", async () => {
  const security = `${SECURITY}defaults: { enforce: baseline, warn-version: v1.30 }\nexemptions: { namespaces: [kube-system] }`;
  const { configuration, warnings } = await read(`${HEAD}plugins: [{ name: PodSecurity, path: security.yaml }]`, {
    '/etc/security.yaml': security,
  });
  expect(configuration.podSecurity.defaults).toEqual({
    enforce: { level: 'baseline', version: 'latest' },
    audit: { level: 'privileged', version: 'latest' },
    warn: { level: 'privileged', version: 30 },
  });
  expect([...configuration.podSecurity.exemptions.namespaces]).toEqual(['kube-system']);
  expect(warnings).toEqual([]);
});

it('gives the credentials of a kubeconfig only to the type of webhooks that names it', async () => {
  const part =
    '{ apiVersion: apiserver.config.k8s.io/v1, kind: WebhookAdmissionConfiguration, kubeConfigFile: /hooks }';
  const { configuration } = await read(`${HEAD}plugins: [{ name: MutatingAdmissionWebhook, configuration: ${part} }]`, {
    '/hooks': 'users: [{ name: "*", user: { token: t } }]',
  });
  const users = Array.from(configuration.credentials.admit, ([name, credentials]) => [
    name,
    credentials().authorization,
  ]);
  expect(users).toEqual([['*', 'Bearer t']]);
  expect(configuration.credentials.validating.size).toBe(0);
});

it("reads a user's token file beside the kubeconfig, and warns of a missing one", async () => {
  const part =
    '{ apiVersion: apiserver.config.k8s.io/v1, kind: WebhookAdmissionConfiguration, kubeConfigFile: /etc/hooks }';
  const { configuration, warnings } = await read(
    `${HEAD}plugins: [{ name: MutatingAdmissionWebhook, configuration: ${part} }]`,
    {
      '/etc/hooks': 'users: [{ name: a, user: { tokenFile: token } }, { name: b, user: { tokenFile: absent } }]',
      '/etc/token': 'secret\n',
    },
  );
  expect(configuration.credentials.admit.get('a')().authorization).toBe('Bearer secret');
  expect(warnings).toEqual([expect.stringMatching(/credentials of "b".*no \/etc\/absent/)]);
});

it('reads both parts of the form without a kind', async () => {
  const text = 'imagePolicy: { kubeConfigFile: /images }\npodNodeSelectorPluginConfig: { default: a=b }';
  const { configuration, warnings } = await read(text, {}, ['ImagePolicyWebhook', 'PodNodeSelector']);
  expect(configuration).toMatchObject({ imagePolicy: { kubeconfig: '/images' }, nodeSelectors: { default: 'a=b' } });
  expect(warnings).toEqual([]);
});

it.each([
  ['{ name: PodSecurty, configuration: { a: b } }', 'no plugin with the name "PodSecurty" takes a configuration'],
  ['{ name: PodSecurity }', 'it has neither configuration nor path'],
  ['{ name: PodSecurity }, { name: PodSecurity, path: absent }', 'an earlier entry has the same name'],
  ['{ name: EventRateLimit, path: absent }', 'the plugin is not enabled'],
])('warns of the entry %s, which upstream ignores', async (entries, warning) => {
  const { configuration, warnings } = await read(`${HEAD}plugins: [${entries}]`);
  expect(configuration).toEqual(defaultConfiguration);
  expect(warnings.at(-1)).toMatch(new RegExp(`^/etc/admission.yaml: .*${warning}$`));
});

it('names the file and the key of a mistake in a part', async () => {
  const reading = read(`${HEAD}plugins: [{ name: PodSecurity, path: security.yaml }]`, {
    '/etc/security.yaml': `${SECURITY}default: { enforce: restricted }`,
  });
  await expect(reading).rejects.toThrow(
    'couldn\'t init admission plugin "PodSecurity": /etc/security.yaml: strict decoding error: unknown field "default"',
  );
});
