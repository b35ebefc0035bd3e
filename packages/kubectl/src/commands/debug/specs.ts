// The containers and pods of `debug`. Upstream: k8s.io/kubectl/pkg/cmd/debug/debug.go and profiles.go.
import type { Container, ObjectNode, Pod } from '@wherry/api';
import { applyStrategicMerge, facts, patchMeta } from '@wherry/api';
import { applyMergePatch, type Json, type JsonObject, withoutUndefined } from '@wherry/formats';
import { parseLabelPairs } from '../../command-line/label-pairs.ts';
import type { DebugFlags } from './command.ts';

export const PROFILES = ['legacy', 'general', 'baseline', 'restricted', 'netadmin', 'sysadmin'];

export interface DebugOptions extends DebugFlags {
  readonly args: readonly string[];
  /** The content of --custom. */
  readonly overrides: JsonObject;
}

/** A new container, or an existing one of a copied pod, with the flags and the profile applied. */
export function debugContainer(base: Container, options: DebugOptions, isOnNode = false): Container {
  const { args, image, imagePullPolicy, stdin, tty, profile } = options;
  const env = options.env && Object.entries(parseLabelPairs(options.env)).map(([name, value]) => ({ name, value }));
  const adding = (...names: readonly string[]) => ({
    capabilities: { add: [...(base.securityContext?.capabilities?.add ?? []), ...names] },
  });
  const securityContext = {
    general: isOnNode ? undefined : adding('SYS_PTRACE'),
    restricted: {
      runAsNonRoot: true,
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
      seccompProfile: { type: 'RuntimeDefault' },
    },
    netadmin: adding('NET_ADMIN', 'NET_RAW'),
    sysadmin: { privileged: true },
  }[profile];
  const patches: readonly unknown[] = [
    { stdin: stdin ?? null, tty: tty ?? null },
    args.length === 0 ? {} : options.argumentsOnly === true ? { args } : { command: args, args: null },
    profile === 'baseline' || profile === 'restricted' ? { securityContext: null } : {},
    withoutUndefined({ image, imagePullPolicy, env, securityContext }),
  ];
  const container = patches.reduce((merged, patch) => applyMergePatch(merged as Json, patch as Json), base);
  const schema = facts.definition('io.k8s.api.core.v1.Container')?.node as ObjectNode;
  return applyStrategicMerge(container as JsonObject, options.overrides, patchMeta(schema)) as unknown as Container;
}

/** @param name of the container to change or add; undefined to change only images */
export function copiedPod({ metadata, spec }: Pod, name: string | undefined, options: DebugOptions): Pod {
  // The legacy profile keeps everything but the labels.
  // No profile applies if only images change, so the labels then stay too.
  const isImagesOnly = name === undefined;
  const isLegacy = options.profile === 'legacy' || isImagesOnly;
  const unlessKept = (isKept: boolean | undefined) => (isLegacy || isKept === true ? undefined : null);
  const images = new Map(Object.entries(parseLabelPairs(options.setImage ?? [])));
  const patched = <T>(base: T, patch: object) => applyMergePatch(base as Json, withoutUndefined(patch) as Json) as T;
  const originals = (spec?.containers ?? []).map((container) =>
    patched(container, {
      image: images.get(container.name) ?? images.get('*'),
      livenessProbe: unlessKept(options.keepLiveness),
      readinessProbe: unlessKept(options.keepReadiness),
      startupProbe: unlessKept(options.keepStartup),
    }),
  );
  const initContainers = spec?.initContainers ?? [];
  const isNew = name !== undefined && ![...originals, ...initContainers].some((container) => container.name === name);
  const change = (container: Container) => (container.name === name ? debugContainer(container, options) : container);
  return {
    metadata: withoutUndefined({
      name: options.copyTo,
      namespace: metadata?.namespace,
      labels: isImagesOnly || (options.keepLabels === true && !isLegacy) ? metadata?.labels : undefined,
      annotations: options.keepAnnotations === true || isLegacy ? metadata?.annotations : undefined,
    }),
    spec: patched(spec, {
      containers: [...originals, ...(isNew ? [{ name }] : [])].map(change),
      initContainers: options.keepInitContainers === false && !isLegacy ? null : initContainers.map(change),
      ephemeralContainers: null,
      nodeName: options.sameNode === true ? undefined : null,
      shareProcessNamespace: options.shareProcesses ?? spec?.shareProcessNamespace ?? (isLegacy ? undefined : true),
    }),
  } as Pod;
}

export function nodePod(nodeName: string, podName: string, name: string, options: DebugOptions): Pod {
  const mountsRoot = ['legacy', 'general', 'sysadmin'].includes(options.profile);
  const mounts = mountsRoot ? { volumeMounts: [{ name: 'host-root', mountPath: '/host' }] } : {};
  return {
    metadata: { name: podName, labels: { 'app.kubernetes.io/managed-by': 'kubectl-debug' } },
    spec: {
      nodeName,
      containers: [debugContainer({ name, ...mounts }, options, true)],
      restartPolicy: 'Never',
      tolerations: [{ operator: 'Exists' }],
      ...(mountsRoot ? { volumes: [{ name: 'host-root', hostPath: { path: '/' } }] } : {}),
      ...(mountsRoot || options.profile === 'netadmin' ? { hostNetwork: true, hostPID: true, hostIPC: true } : {}),
    },
  };
}
