// Defaults of pods and pod templates.
// Upstream: pkg/apis/core/v1/defaults.go, SetDefaults_Pod and SetDefaults_PodSpec.
import type {
  Container,
  EphemeralContainer,
  LifecycleHandler,
  Pod,
  PodSpec,
  PodTemplateSpec,
  Probe,
} from '../generated/types.ts';
import type { Draft } from './draft.ts';
import { defaultPullPolicy } from './image.ts';
import { fillResources, roundResources } from './resource-list.ts';
import { defaultVolume } from './volumes.ts';

/**
 * The spec's defaults, plus those that only pods get. Templates do not get them, so that an upgrade does not change
 * templates.
 */
export function defaultPod(pod: Draft<Pod>): void {
  defaultPodIps(pod);
  const spec = pod.spec;
  if (spec === undefined) {
    return;
  }
  defaultPodSpec(spec);
  for (const container of [...(spec.containers ?? []), ...(spec.initContainers ?? [])]) {
    if (container.resources?.limits !== undefined) {
      container.resources.requests ??= {};
      fillResources(container.resources.requests, container.resources.limits);
    }
    if (spec.hostNetwork === true) {
      for (const port of container.ports ?? []) {
        port.hostPort ||= port.containerPort;
      }
    }
  }
  spec.enableServiceLinks ??= true;
}

/** Keeps podIP and podIPs[0] equal. If they differ, the older podIP wins. */
function defaultPodIps({ status }: Draft<Pod>): void {
  if (status === undefined) {
    return;
  }
  if (status.podIP && status.podIPs?.[0]?.ip !== status.podIP) {
    status.podIPs = [{ ip: status.podIP }];
  }
  const first = status.podIPs?.[0]?.ip;
  if (first) {
    status.podIP = first;
  }
}

export function defaultTemplate(template: Draft<PodTemplateSpec> | undefined): void {
  if (template?.spec !== undefined) {
    defaultPodSpec(template.spec);
  }
}

export function defaultPodSpec(spec: Draft<PodSpec>): void {
  spec.dnsPolicy ||= 'ClusterFirst';
  spec.restartPolicy ||= 'Always';
  spec.securityContext ??= {};
  spec.terminationGracePeriodSeconds ??= 30;
  spec.schedulerName ||= 'default-scheduler';
  defaultServiceAccount(spec);
  for (const volume of spec.volumes ?? []) {
    defaultVolume(volume);
  }
  for (const container of spec.initContainers ?? []) {
    defaultContainer(container);
  }
  for (const container of spec.containers ?? []) {
    defaultContainer(container);
  }
  for (const container of spec.ephemeralContainers ?? []) {
    defaultContainer(container);
  }
  roundResources(spec.overhead);
  roundResources(spec.resources?.limits);
  roundResources(spec.resources?.requests);
}

/** Keeps serviceAccountName and its deprecated alias serviceAccount equal. */
function defaultServiceAccount(spec: Draft<PodSpec>): void {
  const name = spec.serviceAccountName || spec.serviceAccount;
  if (!name) {
    return;
  }
  spec.serviceAccountName = name;
  spec.serviceAccount = name;
}

export function defaultContainer(container: Draft<Container> | Draft<EphemeralContainer>): void {
  container.imagePullPolicy ||= defaultPullPolicy(container.image);
  container.terminationMessagePath ||= '/dev/termination-log';
  container.terminationMessagePolicy ||= 'File';
  for (const port of container.ports ?? []) {
    port.protocol ||= 'TCP';
  }
  for (const { valueFrom } of container.env ?? []) {
    if (valueFrom?.fieldRef !== undefined) {
      valueFrom.fieldRef.apiVersion ||= 'v1';
    }
    if (valueFrom?.fileKeyRef !== undefined) {
      valueFrom.fileKeyRef.optional ??= false;
    }
  }
  roundResources(container.resources?.limits);
  roundResources(container.resources?.requests);
  defaultProbe(container.livenessProbe);
  defaultProbe(container.readinessProbe);
  defaultProbe(container.startupProbe);
  defaultHandler(container.lifecycle?.postStart);
  defaultHandler(container.lifecycle?.preStop);
}

function defaultProbe(probe: Draft<Probe> | undefined): void {
  if (probe === undefined) {
    return;
  }
  probe.timeoutSeconds ||= 1;
  probe.periodSeconds ||= 10;
  probe.successThreshold ||= 1;
  probe.failureThreshold ||= 3;
  defaultHandler(probe);
  if (probe.grpc !== undefined) {
    probe.grpc.service ??= '';
  }
}

function defaultHandler(handler: Draft<LifecycleHandler> | undefined): void {
  if (handler?.httpGet === undefined) {
    return;
  }
  handler.httpGet.path ||= '/';
  handler.httpGet.scheme ||= 'HTTP';
}
