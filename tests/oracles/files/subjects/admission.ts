// --admission-control-config-file, and each plugin's part of it.
import type { Api, Reply } from '../api.ts';
import { ofApiserver, type Server, type ServerSubject, webhookKubeconfig } from '../apiserver-site.ts';
import type { Places } from '../places.ts';
import type { Probe, Subject } from '../subject.ts';

const OUTER = 'apiVersion: apiserver.config.k8s.io/v1\nkind: AdmissionConfiguration\n';
const POD_SECURITY = 'apiVersion: pod-security.admission.config.k8s.io/v1, kind: PodSecurityConfiguration';
const RESTRICTED = `{ ${POD_SECURITY}, defaults: { enforce: restricted } }`;
const IMAGE_POLICY = 'imagePolicy: { kubeConfigFile: $FOLDER/images.conf }';
const NODE_SELECTOR = 'podNodeSelectorPluginConfig: { clusterDefaultNodeSelector: pool=general }';

const withPlugins = (...plugins: readonly string[]): string => `${OUTER}plugins: [${plugins.join(', ')}]\n`;

interface PodOptions {
  readonly namespace?: string;
  readonly token?: string;
  readonly image?: string;
  readonly spec?: object;
}

function tryPod(api: Api, { namespace = 'default', token, image = 'good', spec }: PodOptions = {}): Promise<Reply> {
  const body = { metadata: { name: 'probe' }, spec: { containers: [{ name: 'main', image }], ...spec } };
  return api.request('POST', `/api/v1/namespaces/${namespace}/pods?dryRun=All`, { body, token });
}

const codeOfPod = async (api: Api, options?: PodOptions): Promise<number> => (await tryPod(api, options)).code;

/** The plugin's part is the file under test, and the AdmissionConfiguration names its path. */
function ofPlugin(plugin: string, subject: Omit<ServerSubject, 'flags'>): Subject {
  return ofApiserver({
    ...subject,
    flags: ['--admission-control-config-file=$FOLDER/admission.yaml', `--enable-admission-plugins=${plugin}`],
    files: { ...subject.files, 'admission.yaml': withPlugins(`{ name: ${plugin}, path: $FILE }`) },
  });
}

function imageVerdict({ path, body }: { path: string; body: string }): object | number | undefined {
  if (path !== '/images') {
    return undefined;
  }
  const review = JSON.parse(body);
  const [{ image }] = review.spec.containers;
  return image === 'broken' ? 400 : { ...review, status: { allowed: image === 'good' } };
}

const admission = ofApiserver({
  name: 'admission',
  flags: ['--admission-control-config-file=$FILE', '--enable-admission-plugins=PodNodeSelector'],
  files: { 'selector.yaml': NODE_SELECTOR, 'restricted.yaml': `---\n${RESTRICTED}`, 'empty.yaml': '' },
  right: withPlugins(
    `{ name: PodSecurity, configuration: ${RESTRICTED} }`,
    '{ name: PodNodeSelector, path: selector.yaml }',
  ),
  more: {
    'the older group': withPlugins(`{ name: PodSecurity, configuration: ${RESTRICTED} }`).replace(
      'apiserver.config.k8s.io/v1',
      'apiserver.k8s.io/v1alpha1',
    ),
    'only the part of PodSecurity': `---\n${RESTRICTED}`,
    'only the part of PodNodeSelector': NODE_SELECTOR,
    'only the part of a plugin that is off': IMAGE_POLICY,
    'the part of PodNodeSelector beside a wrong kind': `apiVersion: v1\nkind: Other\n${NODE_SELECTOR}`,
    'the part of PodNodeSelector beside the right kind': OUTER + NODE_SELECTOR,
    'a plugin twice': withPlugins(
      `{ name: PodSecurity, configuration: ${RESTRICTED} }`,
      `{ name: PodSecurity, configuration: { ${POD_SECURITY} } }`,
    ),
    'a plugin twice, first without a part': withPlugins(
      '{ name: PodSecurity }',
      `{ name: PodSecurity, configuration: ${RESTRICTED} }`,
    ),
    'both a part and a path': withPlugins(
      `{ name: PodSecurity, path: restricted.yaml, configuration: { ${POD_SECURITY} } }`,
    ),
    'an empty file as a part': withPlugins('{ name: PodSecurity, path: empty.yaml }'),
    'a wrong part of a plugin that is off': withPlugins('{ name: EventRateLimit, configuration: { limits: 7 } }'),
    'a missing file of a plugin that is off': withPlugins('{ name: ImagePolicyWebhook, path: absent.yaml }'),
    'a part of a plugin that takes none': withPlugins('{ name: LimitRanger, configuration: { a: b } }'),
    'a missing file of a plugin that takes none': withPlugins('{ name: LimitRanger, path: absent.yaml }'),
  },
  async probe({ api }) {
    const admitted = await tryPod(api, { spec: RESTRICTED_SPEC });
    return {
      'a pod with hostPID': await codeOfPod(api, { spec: { hostPID: true } }),
      "a restricted pod's node selector": JSON.stringify(admitted.body.spec?.nodeSelector ?? admitted.code),
    };
  },
});

const RESTRICTED_SPEC = {
  securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
  containers: [
    {
      name: 'main',
      image: 'good',
      securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
    },
  ],
};

const podSecurity = ofPlugin('PodSecurity', {
  name: 'pod-security',
  right: `
apiVersion: pod-security.admission.config.k8s.io/v1
kind: PodSecurityConfiguration
defaults: { enforce: baseline, enforce-version: v1.30, warn: restricted, audit-version: latest }
exemptions: { usernames: [bob], namespaces: [kube-system], runtimeClasses: [sandbox] }
`,
  more: Object.fromEntries(
    [
      'defaults: { enforce: "", enforce-version: "" }',
      'defaults: { enforce: Restricted }',
      'defaults: { enforce: restricted, enforce-version: "1.30" }',
      'defaults: { enforce: restricted, enforce-version: v1.030 }',
      'defaults: { enforce: restricted, enforce-version: v1.99 }',
      'exemptions: { usernames: [bob, bob] }',
      'exemptions: { namespaces: [kube-system, kube-system] }',
      'exemptions: { namespaces: ["*"] }',
      'exemptions: { runtimeClasses: [Sandbox] }',
    ].map((fields) => [fields, `---\n{ ${POD_SECURITY}, ${fields} }`]),
  ),
  prepare: ({ api }) =>
    api.must('POST', '/apis/node.k8s.io/v1/runtimeclasses', { metadata: { name: 'sandbox' }, handler: 'sandbox' }),
  async probe({ api }) {
    const spec = { hostPID: true };
    const plain = await tryPod(api);
    return {
      'a plain pod': plain.code,
      'it is warned of': plain.headers['warning'] !== undefined,
      'a pod with hostPID': await codeOfPod(api, { spec }),
      'by bob': await codeOfPod(api, { spec, token: 'bob' }),
      'in kube-system': await codeOfPod(api, { spec, namespace: 'kube-system' }),
      'in a sandbox': await codeOfPod(api, { spec: { ...spec, runtimeClassName: 'sandbox' } }),
    };
  },
});

const LIMITED = `
limitedResources:
  - resource: pods
    apiGroup: ""
    matchContains: [requests.cpu]
    matchScopes: [{ scopeName: PriorityClass, operator: In, values: [system-cluster-critical] }]
`;

const resourceQuota = ofPlugin('ResourceQuota', {
  name: 'resource-quota',
  right: `apiVersion: apiserver.config.k8s.io/v1\nkind: ResourceQuotaConfiguration${LIMITED}`,
  more: {
    'the form of v1beta1': `apiVersion: resourcequota.admission.k8s.io/v1beta1\nkind: Configuration${LIMITED}`,
    'the form of v1alpha1': `apiVersion: resourcequota.admission.k8s.io/v1alpha1\nkind: Configuration${LIMITED}`,
    'the older kind in the newer group': `apiVersion: apiserver.config.k8s.io/v1\nkind: Configuration${LIMITED}`,
  },
  accepted: Object.fromEntries(
    ['operator: missing', 'operator: blank', 'operator: with a misspelt value', 'values: missing', 'values: blank'].map(
      (mistake) => [
        `limitedResources[0].matchScopes[0].${mistake}`,
        'With a scope that it cannot parse, upstream enforces no quota on any pod. Wherry warns of that, and enforces the rest.',
      ],
    ),
  ),
  async probe({ api }) {
    const containers = [{ name: 'main', image: 'good', resources: { requests: { cpu: '1' } } }];
    return {
      'a plain pod': await codeOfPod(api),
      'a pod that requests CPU': await codeOfPod(api, { spec: { containers } }),
      'a critical pod': await codeOfPod(api, { spec: { priorityClassName: 'system-cluster-critical' } }),
    };
  },
});

const EVENTS = 40;

const eventRateLimit = ofPlugin('EventRateLimit', {
  name: 'event-rate-limit',
  right: `
apiVersion: eventratelimit.admission.k8s.io/v1alpha1
kind: Configuration
limits: [{ type: Namespace, qps: 1, burst: 1, cacheSize: 10 }]
`,
  async probe({ api }) {
    const body = { metadata: { generateName: 'probe-' }, involvedObject: { namespace: 'default' } };
    // At one event a second, only a server that needs a second for each of them would refuse none.
    for (let count = 0; count < EVENTS; count++) {
      const { code } = await api.request('POST', '/api/v1/namespaces/default/events', { body });
      if (code !== 201) {
        return { 'many events': code };
      }
    }
    return { 'many events': 201 };
  },
});

const imagePolicy = ofPlugin('ImagePolicyWebhook', {
  name: 'image-policy',
  ignoresCase: true,
  files: { 'images.conf': webhookKubeconfig('/images') },
  answer: imageVerdict,
  right:
    'imagePolicy: { kubeConfigFile: $FOLDER/images.conf, allowTTL: 900, denyTTL: -1, retryBackoff: 5, defaultAllow: true }',
  more: {
    'a cache time of 30 minutes': IMAGE_POLICY.replace(' }', ', allowTTL: 1800, denyTTL: 1800 }'),
    'an allowTTL above 30 minutes': IMAGE_POLICY.replace(' }', ', allowTTL: 1801 }'),
    'a denyTTL above 30 minutes': IMAGE_POLICY.replace(' }', ', denyTTL: 1801 }'),
    'a retryBackoff above 5 minutes': IMAGE_POLICY.replace(' }', ', retryBackoff: 300001 }'),
    'a duration as text': IMAGE_POLICY.replace(' }', ', allowTTL: 50s }'),
  },
  async probe({ api, mock }) {
    const isCached = async (image: string) => {
      const callsBefore = mock.calls.length;
      await tryPod(api, { image });
      return mock.calls.length === callsBefore;
    };
    return {
      'a good image': await codeOfPod(api, { image: 'good' }),
      'that answer is cached': await isCached('good'),
      'a bad image': await codeOfPod(api, { image: 'bad' }),
      'that refusal is cached': await isCached('bad'),
      'the webhook fails': await codeOfPod(api, { image: 'broken' }),
    };
  },
});

const podNodeSelector = ofPlugin('PodNodeSelector', {
  name: 'pod-node-selector',
  ignoresCase: true,
  right: 'podNodeSelectorPluginConfig: { clusterDefaultNodeSelector: pool=general, kube-system: pool=system }',
  more: {
    'a selector with a wrong key': 'podNodeSelectorPluginConfig: { clusterDefaultNodeSelector: "a b=c" }',
    'a selector without a value': 'podNodeSelectorPluginConfig: { clusterDefaultNodeSelector: pool }',
    'after a document that is not YAML': `a: [\n---\n${NODE_SELECTOR}`,
  },
  accepted: {
    'podNodeSelectorPluginConfig.kube-system: misspelt':
      'The key is the name of another namespace, so it gets no warning.',
  },
  async probe({ api }) {
    const { body, code } = await tryPod(api);
    return {
      "a pod's node selector": JSON.stringify(body.spec?.nodeSelector ?? code),
      'a pod in kube-system': await codeOfPod(api, { namespace: 'kube-system' }),
    };
  },
});

const WEBHOOK_PART = 'apiVersion: apiserver.config.k8s.io/v1\nkind: WebhookAdmissionConfiguration\n';

const callsWebhook = {
  answer: ({ body }: { body: string }) => {
    const { apiVersion, kind, request } = JSON.parse(body);
    return { apiVersion, kind, response: { uid: request.uid, allowed: true } };
  },
  prepare: ({ api }: Server, places: Places) =>
    api.must('POST', '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations', {
      metadata: { name: 'probe' },
      webhooks: [
        {
          name: 'probe.example.test',
          clientConfig: { url: places.fill('$MOCK'), caBundle: places.fill('$CA_DATA') },
          rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
          admissionReviewVersions: ['v1'],
          sideEffects: 'None',
        },
      ],
    }),
  probe: async ({ api, mock }: Server): Promise<Probe> => ({
    'a pod': await codeOfPod(api),
    'the webhook sees': mock.calls[0]?.credentials ?? 'no call',
  }),
};

const webhookAdmission = ofPlugin('ValidatingAdmissionWebhook', {
  name: 'webhook-admission',
  ...callsWebhook,
  files: { 'users.conf': 'users: [{ name: "*", user: { token: secret } }]' },
  right: `${WEBHOOK_PART}kubeConfigFile: $FOLDER/users.conf`,
  more: {
    'the form of v1alpha1':
      'apiVersion: apiserver.config.k8s.io/v1alpha1\nkind: WebhookAdmission\nkubeConfigFile: $FOLDER/users.conf',
    'a relative path': `${WEBHOOK_PART}kubeConfigFile: users.conf`,
  },
});

const webhookUsers = ofApiserver({
  name: 'webhook-users',
  ...callsWebhook,
  flags: ['--admission-control-config-file=$FOLDER/admission.yaml'],
  files: {
    'admission.yaml': withPlugins('{ name: ValidatingAdmissionWebhook, path: part.yaml }'),
    'part.yaml': `${WEBHOOK_PART}kubeConfigFile: $FILE`,
    token: 'of-a-file\n',
  },
  right: `
apiVersion: v1
kind: Config
users: [{ name: "*", user: { token: secret, client-certificate: pki/clients/proxy.crt, client-key: pki/clients/proxy.key } }]
`,
  more: {
    "the current context's user":
      'current-context: a\ncontexts: [{ name: a, context: { user: b } }]\nusers: [{ name: b, user: { token: secret } }]',
    'a token file': 'users: [{ name: "*", user: { tokenFile: token } }]',
    'a password': 'users: [{ name: "*", user: { username: a, password: b } }]',
    'a user twice': 'users: [{ name: "*", user: { token: a } }, { name: "*", user: { token: b } }]',
    'a missing file of another host': 'users: [{ name: other.example.test, user: { tokenFile: absent } }]',
  },
});

export const admissionSubjects: readonly Subject[] = [
  admission,
  podSecurity,
  resourceQuota,
  eventRateLimit,
  imagePolicy,
  podNodeSelector,
  webhookAdmission,
  webhookUsers,
];
