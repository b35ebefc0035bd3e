// Upstream's errors for less common pod fields: messages, paths and order.
import type { Container, EnvVarSource, Pod, PodSpec, ProjectedVolumeSource, Volume } from '@wherry/api';
import { describe, expect, it, test } from 'vitest';
import { created, createErrors, subresourceErrors, updateErrors } from '../../testing/validation-cases.ts';
import { podStrategy } from './strategy.ts';

const container: Container = { name: 'app', image: 'registry.example/app:1' };

function pod(spec: Partial<PodSpec> = {}, annotations?: Record<string, string>): Pod {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web-1', namespace: 'default', ...(annotations === undefined ? {} : { annotations }) },
    spec: { containers: [container], serviceAccountName: 'default', ...spec },
  };
}

const withContainer = (change: Partial<Container>, spec: Partial<PodSpec> = {}): Pod =>
  pod({ ...spec, containers: [{ ...container, ...change }] });
const withVariable = (valueFrom: EnvVarSource): Pod => withContainer({ env: [{ name: 'A', valueFrom }] });
const withVolume = (volume: Partial<Volume>): Pod => pod({ volumes: [{ name: 'data', ...volume }] });
const projecting = (...sources: NonNullable<ProjectedVolumeSource['sources']>): Pod =>
  withVolume({ projected: { sources } });

type Case = readonly [name: string, object: Pod, expectedErrors: readonly string[]];

function refuses(cases: readonly Case[]): void {
  test.each(cases)('%s', (_name, object, expected) => {
    expect(createErrors(podStrategy, object)).toEqual(expected);
  });
}

describe('downward API', () => {
  const field = 'spec.containers[0].env[0].valueFrom.fieldRef';
  refuses([
    ['a label by name', withVariable({ fieldRef: { fieldPath: "metadata.labels['a.example/b']" } }), []],
    ['an old name', withVariable({ fieldRef: { fieldPath: 'spec.host' } }), []],
    [
      'all labels in a variable',
      withVariable({ fieldRef: { fieldPath: 'metadata.labels' } }),
      [
        `${field}.fieldPath: Unsupported value: "metadata.labels": supported values: "metadata.name", "metadata.namespace", "metadata.uid", "spec.nodeName", "spec.serviceAccountName", "status.hostIP", "status.hostIPs", "status.podIP", "status.podIPs"`,
      ],
    ],
    [
      'a subscript on a field that has none',
      withVariable({ fieldRef: { fieldPath: "metadata.name['a']" } }),
      [
        `${field}.fieldPath: Invalid value: "metadata.name['a']": error converting fieldPath: field label does not support subscript: metadata.name['a']`,
      ],
    ],
    [
      'another version',
      withVariable({ fieldRef: { apiVersion: 'v2', fieldPath: 'metadata.name' } }),
      [`${field}.fieldPath: Invalid value: "metadata.name": error converting fieldPath: unsupported pod version: v2`],
    ],
    [
      'a file that is no scratch space',
      pod({
        volumes: [{ name: 'v', secret: { secretName: 's' } }],
        containers: [
          { ...container, env: [{ name: 'A', valueFrom: { fileKeyRef: { volumeName: 'v', path: 'f', key: 'K' } } }] },
        ],
      }),
      [
        'spec.containers[0].env[0].valueFrom.fileKeyRef.volumeName: Invalid value: "v": referenced volume must be of type emptyDir',
      ],
    ],
  ]);
});

describe('projected volumes', () => {
  const at = 'spec.volumes[0].projected';
  refuses([
    [
      'two kinds in one source',
      projecting({ configMap: { name: 'a' }, secret: { name: 'b' } }),
      [`${at}.sources[0]: Forbidden: may not specify more than 1 volume type per source`],
    ],
    [
      'a token that lives too short, at no path',
      projecting({ serviceAccountToken: { path: '', expirationSeconds: 10 } }),
      [
        `${at}.sources[0].serviceAccountToken.expirationSeconds: Invalid value: 10: may not specify a duration less than 10 minutes`,
        `${at}.path: Required value`,
      ],
    ],
    [
      'names that belong to the kubelet',
      projecting({ configMap: { name: 'a', items: [{ key: 'k', path: '..data' }] } }),
      [`${at}.sources[0].configMap.items[0].path: Invalid value: "..data": must not start with '..'`],
    ],
    [
      'a trust bundle without name or signer',
      projecting({ clusterTrustBundle: { path: 'ca' } }),
      [`${at}.sources[0].clusterTrustBundle: Required value: either name or signerName must be specified`],
    ],
    [
      "a trust bundle that is not its signer's",
      projecting({ clusterTrustBundle: { path: 'ca', signerName: 'nodomain/x' } }),
      [
        `${at}.sources[0].clusterTrustBundle.signerName: Invalid value: "nodomain": should be a domain with at least two segments separated by dots`,
      ],
    ],
  ]);
});

describe('resources', () => {
  const at = 'spec.containers[0].resources';
  refuses([
    [
      'huge pages alone',
      withContainer({ resources: { limits: { 'hugepages-2Mi': '3Mi' } } }),
      [
        `${at}.limits[hugepages-2Mi]: Invalid value: "3Mi": 3Mi is not positive integer multiple of hugepages-2Mi`,
        `${at}.requests[hugepages-2Mi]: Invalid value: "3Mi": 3Mi is not positive integer multiple of hugepages-2Mi`,
        `${at}: Forbidden: HugePages require cpu or memory`,
      ],
    ],
    [
      'a claim that the pod does not have',
      withContainer({ resources: { claims: [{ name: 'gpu' }, { name: 'gpu' }] } }),
      [
        `${at}.claims[0]: Not found: "gpu": must be one of the names in pod.spec.resourceClaims which is empty`,
        `${at}.claims[1]: Duplicate value: "gpu"`,
        `${at}.claims[1]: Not found: "gpu": must be one of the names in pod.spec.resourceClaims which is empty`,
      ],
    ],
    [
      'containers that do not fit into their pod',
      withContainer(
        { resources: { requests: { cpu: '2' }, limits: { memory: '2Gi' } } },
        { resources: { requests: { cpu: '1', memory: '2Gi' }, limits: { memory: '1Gi' } } },
      ),
      [
        'spec.resources.requests: Invalid value: "2Gi": must be less than or equal to memory limit of 1Gi',
        'spec.resources.requests[cpu]: Invalid value: "1": must be greater than or equal to aggregate container requests of 2',
        'spec.resources.containers[0][memory].limits: Invalid value: "2Gi": must be less than or equal to pod limits of 1Gi',
      ],
    ],
    [
      'a device for the pod as a whole',
      pod({ resources: { limits: { 'example.com/gpu': '1' } } }),
      [
        'spec.resources.limits[example.com/gpu]: Unsupported value: "example.com/gpu": supported values: "cpu", "hugepages-", "memory"',
      ],
    ],
  ]);
});

describe('operating systems', () => {
  refuses([
    [
      'an unknown one',
      pod({ os: { name: 'plan9' } }),
      ['spec.os: Unsupported value: "plan9": supported values: "linux", "windows"'],
    ],
    [
      'a process of the Windows host without its network',
      pod({ securityContext: { windowsOptions: { hostProcess: true } } }),
      ['spec.hostNetwork: Invalid value: false: hostNetwork must be true if pod contains any hostProcess containers'],
    ],
    [
      'a user of Windows',
      pod({ securityContext: { windowsOptions: { runAsUserName: 'a\\b*' } } }),
      [
        `spec.securityContext.windowsOptions.runAsUserName: Invalid value: "a\\\\b*": runAsUserName's User cannot contain the following characters: "/\\:;|=,+*?<>@[]`,
      ],
    ],
    [
      'a signal of no system',
      withContainer({ lifecycle: { stopSignal: 'SIGUSR1' } }),
      ['spec.containers[0].lifecycle.stopSignal: Forbidden: may not be set for containers with empty `spec.os.name`'],
    ],
  ]);
});

describe('annotations that fields replaced', () => {
  const seccomp = 'seccomp.security.alpha.kubernetes.io/pod';
  const appArmor = 'container.apparmor.security.beta.kubernetes.io/app';
  refuses([
    [
      'an unknown seccomp profile',
      pod({}, { [seccomp]: 'strict' }),
      [`metadata.annotations.${seccomp}: Invalid value: "strict": must be a valid seccomp profile`],
    ],
    [
      'one that contradicts the field',
      pod({ securityContext: { seccompProfile: { type: 'RuntimeDefault' } } }, { [seccomp]: 'unconfined' }),
      ['spec.securityContext.seccompProfile.type: Forbidden: seccomp type in annotation and field must match'],
    ],
    [
      'an AppArmor profile of another file',
      withAppArmor({ [appArmor]: 'localhost/a' }, 'b'),
      [
        'spec.containers[0].securityContext.appArmorProfile.localhostProfile: Forbidden: apparmor profile in annotation and field must match',
      ],
    ],
  ]);

  function withAppArmor(annotations: Record<string, string>, localhostProfile: string): Pod {
    const securityContext = { appArmorProfile: { type: 'Localhost', localhostProfile } };
    return pod({ containers: [{ ...container, securityContext }] }, annotations);
  }

  it('fill in the field of a new pod', () => {
    const ready = created(podStrategy, pod({}, { [appArmor]: 'unconfined' }));
    expect(ready.spec?.containers[0]?.securityContext).toEqual({ appArmorProfile: { type: 'Unconfined' } });
    expect(podStrategy.warnings?.(ready, undefined)).toEqual([
      `metadata.annotations[${appArmor}]: deprecated since v1.30; use the "appArmorProfile" field instead`,
    ]);
  });
});

describe('placement', () => {
  refuses([
    [
      'a label value that no node can have, where it must match',
      pod({
        affinity: {
          nodeAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: {
              nodeSelectorTerms: [{ matchExpressions: [{ key: 'a', operator: 'In', values: ['-'] }] }],
            },
            preferredDuringSchedulingIgnoredDuringExecution: [
              { weight: 1, preference: { matchExpressions: [{ key: 'a', operator: 'In', values: ['-'] }] } },
            ],
          },
        },
      }),
      [
        expect.stringMatching(
          /^spec\.affinity\.nodeAffinity\.required\w+\.nodeSelectorTerms\[0\]\.matchExpressions\[0\]\.values\[0\]: Invalid value: "-"/,
        ),
      ],
    ],
    [
      'a value for a toleration of all values',
      pod({ tolerations: [{ key: 'a', operator: 'Exists', value: 'v' }] }),
      [`spec.tolerations[0].operator: Invalid value: "v": value must be empty when \`operator\` is 'Exists'`],
    ],
    ['a search domain as SRV records have it', pod({ dnsConfig: { searches: ['_tcp.example', '.'] } }), []],
  ]);
});

describe('changing a pod', () => {
  const resized = (old: Pod, change: Partial<Container>): readonly string[] => {
    const next = {
      ...old,
      spec: { ...old.spec, containers: [{ ...old.spec?.containers[0], ...change } as Container] },
    };
    return subresourceErrors(podStrategy, 'resize', old, next);
  };

  it('reports an invalid added toleration twice, as upstream does', () => {
    const old = created(podStrategy, pod());
    const refusal =
      'spec.tolerations[0].effect: Invalid value: "": effect must be \'NoExecute\' when `tolerationSeconds` is set';
    const next = pod({ tolerations: [{ key: 'a', operator: 'Exists', tolerationSeconds: 1 }] });
    expect(updateErrors(podStrategy, old, next)).toEqual([refusal, refusal]);
  });

  it('resizes cpu and memory up and down, but cannot remove them', () => {
    const resources = { requests: { cpu: '1', memory: '1Gi' }, limits: { memory: '2Gi' } };
    const old = created(podStrategy, withContainer({ resources }));
    expect(resized(old, { resources: { ...resources, requests: { cpu: '2', memory: '512Mi' } } })).toEqual([]);
    expect(resized(old, { resources: { requests: { cpu: '1' }, limits: resources.limits } })).toEqual([
      'spec.containers[0].resources.requests: Forbidden: resource requests cannot be removed',
    ]);
    expect(resized(old, { resources: { ...resources, limits: { memory: '2Gi', 'example.com/gpu': '1' } } })).toEqual([
      'spec: Forbidden: only cpu and memory resources are mutable',
    ]);
  });

  it('an init container that is no sidecar cannot be restarted for a resize', () => {
    const resizePolicy = [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }];
    expect(createErrors(podStrategy, pod({ initContainers: [{ ...container, name: 'init', resizePolicy }] }))).toEqual([
      `spec.initContainers[0].resizePolicy[0].restartPolicy: Invalid value: "RestartContainer": must not be set to 'RestartContainer' for non-sidecar initContainers`,
    ]);
  });

  it('cannot resize into other containers or another order', () => {
    const pod = (...names: string[]) => ({
      metadata: { name: 'p', namespace: 'n' },
      spec: { containers: names.map((name) => ({ name, image: 'i' })) },
    });
    const forbidden = (next: Pod) =>
      subresourceErrors(podStrategy, 'resize', pod('a', 'b'), next).filter((text) => text.includes('Forbidden'));
    expect(forbidden(pod('b', 'a'))).toEqual([
      'spec.containers[0].name: Forbidden: containers may not be renamed or reordered on resize',
      'spec.containers[1].name: Forbidden: containers may not be renamed or reordered on resize',
    ]);
    expect(forbidden(pod('a'))).toEqual([
      'spec.containers: Forbidden: containers may not be added or removed on resize',
    ]);
  });

  it('cannot resize with pod-level resources, or into another QoS class', () => {
    const whole = created(podStrategy, pod({ resources: { requests: { cpu: '1' } } }));
    expect(resized(whole, {})).toEqual([expect.stringContaining('with pod-level resources is forbidden')]);
    const old = created(podStrategy, withContainer({ resources: {} }));
    expect(resized(old, { resources: { requests: { cpu: '1' } } })).toContainEqual(
      'spec: Invalid value: "BestEffort": Pod QOS Class may not change as a result of resizing',
    );
  });

  it('reports claims of the pod only', () => {
    const old = created(podStrategy, pod());
    const next = { ...old, status: { ...old.status, resourceClaimStatuses: [{ name: 'x' }] } };
    expect(subresourceErrors(podStrategy, 'status', old, next)).toEqual([
      'status.resourceClaimStatuses[0].name: Invalid value: "x": must match the name of an entry in `spec.resourceClaims`',
    ]);
  });
});

describe('warnings', () => {
  const warned = (object: Pod): readonly string[] =>
    podStrategy.warnings?.(created(podStrategy, object), undefined) ?? [];
  const cases: readonly (readonly [string, Pod, readonly string[]])[] = [
    [
      'ports declared twice',
      withContainer({
        ports: [
          { name: 'a', containerPort: 80 },
          { name: 'b', containerPort: 80 },
          { containerPort: 80, hostPort: 80, hostIP: '10.0.0.1' },
        ],
      }),
      [
        'spec.containers[0].ports[1]: duplicate port definition with spec.containers[0].ports[0]',
        'spec.containers[0].ports[2]: overlapping port definition with spec.containers[0].ports[0]',
        'spec.containers[0].ports[2]: overlapping port definition with spec.containers[0].ports[1]',
      ],
    ],
    [
      'files in the way of each other',
      withVolume({
        configMap: {
          name: 'c',
          items: [
            { key: 'a', path: 'x' },
            { key: 'b', path: 'x/y' },
          ],
        },
      }),
      ['volume "data" (ConfigMap "c"): overlapping paths: "x/y" with "x"'],
    ],
    [
      'a spread over nothing',
      pod({ topologySpreadConstraints: [{ maxSkew: 1, topologyKey: 'z', whenUnsatisfiable: 'ScheduleAnyway' }] }),
      ['spec.topologySpreadConstraints[0].labelSelector: a null labelSelector results in matching no pod'],
    ],
    [
      'an address in an odd form',
      pod({ hostAliases: [{ ip: '010.0.0.1' }, { ip: '2001:DB8:0:0::1' }] }),
      [
        'spec.hostAliases[0].ip: non-standard IP address "010.0.0.1" is invalid: use "10.0.0.1"',
        'spec.hostAliases[1].ip: IPv6 address "2001:DB8:0:0::1" should be in RFC 5952 canonical format ("2001:db8::1")',
      ],
    ],
    ['a value that builds on the one before', withContainer({ env: twice('$(P):/b') }), []],
    [
      'a name that is no hostname',
      { ...pod(), metadata: { name: 'a.b', namespace: 'default' } },
      [
        "metadata.name: this is used in the Pod's hostname, which can result in surprising behavior; a DNS label is recommended: [must not contain dots]",
      ],
    ],
  ];
  test.each(cases)('%s', (_name, object, expected) => expect(warned(object)).toEqual(expected));

  function twice(value: string): NonNullable<Container['env']> {
    return [
      { name: 'P', value: '/a' },
      { name: 'P', value },
    ];
  }

  it('are not given on update', () => {
    const old = created(podStrategy, withContainer({ env: twice('x') }));
    expect(podStrategy.warnings?.(old, old)).toEqual([]);
  });
});

describe('restart rules', () => {
  const rule = { action: 'Restart', exitCodes: { operator: 'In', values: [7] } };
  refuses([
    [
      'an init container with rules and no policy',
      pod({ initContainers: [{ ...container, name: 'setup', restartPolicyRules: [rule] }] }),
      ['spec.initContainers[0].restartPolicy: Required value: must specify restartPolicy when restart rules are used'],
    ],
    [
      'too many rules',
      withContainer({ restartPolicy: 'Never', restartPolicyRules: Array(21).fill(rule) }),
      ['spec.containers[0].restartPolicyRules: Too many: 21: must have at most 20 items'],
    ],
    [
      'too many exit codes',
      withContainer({
        restartPolicy: 'Never',
        restartPolicyRules: [{ ...rule, exitCodes: { operator: 'In', values: Array(256).fill(1) } }],
      }),
      ['spec.containers[0].restartPolicyRules[0].exitCodes.values: Too many: 256: must have at most 255 items'],
    ],
  ]);

  const refused = ['status.containerStatuses[0].state: Forbidden: may not be transitioned to non-terminated state'];
  test.each([
    ['In', 7, []],
    ['In', 8, refused],
    ['NotIn', 7, refused],
    ['NotIn', 8, []],
  ])('a restart after the rule %s [7] and exit code %i', (operator, exitCode, expected) => {
    const restartPolicyRules = [{ ...rule, exitCodes: { operator, values: [7] } }];
    const stored = created(podStrategy, withContainer({ restartPolicy: 'Never', restartPolicyRules }));
    const inState = (state) => ({ ...stored, status: { containerStatuses: [{ name: 'app', state }] } });
    const old = inState({ terminated: { exitCode } });
    expect(subresourceErrors(podStrategy, 'status', old, inState({ running: {} }))).toEqual(expected);
  });
});

describe('fields that depend on others', () => {
  const sysctl = (name) => pod({ hostIPC: true, securityContext: { sysctls: [{ name, value: '1' }] } });
  refuses([
    [
      'a block device in a user namespace',
      withContainer(
        { volumeDevices: [{ name: 'data', devicePath: '/dev/data' }] },
        { hostUsers: false, volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
      ),
      ['spec.containers[0].volumeDevices: Forbidden: when `hostUsers` is false'],
    ],
    [
      'a mirror pod with a resource claim',
      pod(
        { nodeName: 'node-1', resourceClaims: [{ name: 'gpu', resourceClaimName: 'gpu' }] },
        { 'kubernetes.io/config.mirror': 'hash' },
      ),
      [': Forbidden: static pods do not support resource claims'],
    ],
    [
      'a long hostnameOverride that is also the FQDN, on the host network',
      pod({ hostnameOverride: `${'a'.repeat(60)}.example`, hostNetwork: true, setHostnameAsFQDN: true }),
      [
        'spec.hostnameOverride: Forbidden: may not be specified when setHostnameAsFQDN is true',
        'spec.hostnameOverride: Forbidden: may not be specified when hostNetwork is true',
        'spec.hostnameOverride: Too long: may not be more than 64 bytes',
      ],
    ],
    [
      'an env file with an absolute path',
      withContainer(
        { env: [{ name: 'A', valueFrom: { fileKeyRef: { volumeName: 'data', path: '/app.env', key: 'A' } } }] },
        { volumes: [{ name: 'data', emptyDir: {} }] },
      ),
      [],
    ],
    [
      'a toleration that compares',
      pod({ tolerations: [{ key: 'a', operator: 'Gt', value: '1' }] }),
      ['spec.tolerations[0].operator: Unsupported value: "Gt": supported values: "Equal", "Exists", "Lt", "Gt"'],
    ],
    [
      'an image volume without a reference',
      withVolume({ image: {} }),
      ['spec.volumes[0].image.reference: Required value'],
    ],
    ['a sysctl that only begins like one of the IPC namespace', sysctl('kernel.msg_next_id'), []],
    [
      'a sysctl of the IPC namespace',
      sysctl('kernel.msgmax'),
      [
        `spec.securityContext.sysctls[0].name: Invalid value: "kernel.msgmax": may not be specified when 'hostIPC' is true`,
      ],
    ],
  ]);
});

describe('resize of a running pod', () => {
  const running = { name: 'app', state: { running: {} } };
  const storage = { 'ephemeral-storage': '1Gi' };
  test.each([
    ['a node that reports resources', { ...running, resources: {} }, {}, []],
    ['a node that reports none', running, {}, ['spec: Forbidden: Pod running on node without support for resize']],
    ['a container that waits', { name: 'app', state: { waiting: {} } }, {}, []],
    [
      'a first limit that is not CPU or memory',
      { ...running, resources: {} },
      { limits: storage },
      ['spec: Forbidden: only cpu and memory resources are mutable'],
    ],
  ])('%s', (_name, status, more, expected) => {
    const stored = created(podStrategy, withContainer({ resources: { requests: { ...storage, cpu: '1' } } }));
    const old = { ...stored, status: { ...stored.status, containerStatuses: [status] } };
    const next = created(podStrategy, withContainer({ resources: { requests: { ...storage, cpu: '2' }, ...more } }));
    expect(subresourceErrors(podStrategy, 'resize', old, next)).toEqual(expected);
  });
});
