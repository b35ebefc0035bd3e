// What can be seen of a node and its pods, as lines in which all that differs between nodes is masked.
import { resources } from '@wherry/api';
import type { Life } from './life.ts';
import { KUBELET_ROOT, PREPARED_FOLDER } from './pods.ts';

const LOOK_AROUND =
  `cat /etc/resolv.conf /etc/hosts; hostname; echo "devices: $GPUS"; head -c 6 /dev/*-block | tr -d '\\0'; echo;
  for f in /v/* /v/*/*; do stat -Lc '%n %F %a %u:%g' $f; done; grep . /v/*/* | grep -v tokens`.replaceAll('\n', ' ');

/** The folders of pods and plugins, down to their volumes. What a kubelet keeps of dead containers is left out. */
const LIST_FILES = `cd ${KUBELET_ROOT}
find pods -mindepth 1 -maxdepth 5 \\( -path '*/containers/*' -o -path '*/volumes/*/*' \\) -prune -print -o ! -type d -print -o -name '*-*-*-*-*' -print
find plugins -path 'plugins/kubernetes.io*' \\( -name globalmount -prune -o -name vol_data.json -o -path '*/publish/*/*' \\) -print
find ${PREPARED_FOLDER} -type f
ls -d /var/log/pods/* 2>/dev/null || true
awk '$2 ~ "^${KUBELET_ROOT}/" { print "mounted", $2, $3 }' /proc/mounts`;

export class Observer {
  readonly #life: Life;
  /** Kubelets choose any free device, so devices are numbered in the order in which they appear. */
  readonly #devices: string[] = [];

  constructor(life: Life) {
    this.#life = life;
  }

  async observe(): Promise<readonly string[]> {
    const { node, client } = this.#life;
    const pods = await this.#life.pods();
    const ofPods = await Promise.all(pods.map((pod) => this.#ofPod(pod)));
    const { status } = await client.get(resources.nodes, node.name);
    // Only the official kubelet holds a block device open, by a mount and a loop device. Both must go with the pod.
    const isOfLivingPod = (line: string) => pods.some(({ metadata }) => line.includes(metadata.uid));
    const isLock = (line: string) => line.startsWith('mounted') && line.includes(`/volumeDevices/${node.namespace}-`);
    const leftLocks = (await node.loopLocks()).filter((lock) => !isOfLivingPod(lock));
    const files = (await node.sh(LIST_FILES)).trim().split('\n');
    const lines = [
      ...ofPods.flat(),
      ...files.filter((line) => !(isLock(line) && isOfLivingPod(line))),
      ...leftLocks.map((lock) => `loop device left: ${lock}`),
      `volumes in use: ${status.volumesInUse ?? ''}`,
    ];
    return lines.map((line) => this.#masked(line)).sort();
  }

  async #ofPod({ metadata, status }): Promise<readonly string[]> {
    const conditions = status.conditions.map(({ type, status, reason = '' }) => `${type}=${status} ${reason}`);
    const lines = [`${status.phase} ${status.reason ?? ''}`, ...conditions];
    for (const container of [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])]) {
      const { name, restartCount, ready, state, lastState, allocatedResources, containerID } = container;
      const limits = state.running && container.resources;
      // Upstream removes the earlier run of an init container, and then forgets how it ended.
      const earlier = status.initContainerStatuses?.includes(container) ? undefined : lastState;
      const facts = { restartCount, ready, state, lastState: earlier, allocatedResources, limits };
      lines.push(`${name}: ${JSON.stringify(facts, withoutTimesAndIds)}`);
      if (state.running === undefined) {
        continue;
      }
      const inside = await this.#life.run(metadata.name, LOOK_AROUND);
      lines.push(
        ...inside
          .replace(/gpu\d/, (id) => this.#numbered(id))
          .replaceAll(status.podIP, 'POD-IP')
          .split('\n'),
        ...(await this.#inRuntime(containerID.split('://')[1])),
        `log: ${await this.#log(metadata, name)}`,
      );
    }
    return lines.map((line) => `${metadata.name}: ${line}`);
  }

  async #inRuntime(id: string): Promise<readonly string[]> {
    const { node } = this.#life;
    const { status } = await node.cri.call('ContainerStatus', { id });
    const annotations = Object.entries(status.annotations).map(([key, value]) => {
      const canonical = /^[[{]/.test(value) ? JSON.stringify(JSON.parse(value), withoutTimesAndIds) : value;
      return `annotation ${key}=${canonical}`;
    });
    const mounts = status.mounts.map(({ hostPath, containerPath }) => `mount ${containerPath} of ${hostPath}`);
    const link = await node.sh(`readlink /var/log/containers/*-${id}.log || true`);
    return [...annotations, ...mounts, `log link: ${link.trim()}`];
  }

  async #log({ name, namespace }, container: string): Promise<string> {
    const path = `/api/v1/namespaces/${namespace}/pods/${name}/log?container=${container}`;
    const { body } = await this.#life.client.raw({ method: 'GET', path });
    return (await body.text()).trim();
  }

  #numbered(device: string): string {
    if (!this.#devices.includes(device)) {
      this.#devices.push(device);
    }
    return `device ${this.#devices.indexOf(device)}`;
  }

  #masked(line: string): string {
    const { names, node } = this.#life;
    return line
      .replace(/[0-9a-f]{8}-[0-9a-f-]{27}/g, (uid) => `<${names.get(uid)}>`)
      .replaceAll(node.namespace, 'NAMESPACE')
      .replaceAll(node.name, 'NODE')
      .replace(/kube-api-access-\w+/, 'kube-api-access')
      .replace(/(\/containers\/\w+)\/\w+$/, '$1/RUN');
  }
}

/** Also sorts keys. */
function withoutTimesAndIds(key: string, value: unknown): unknown {
  if (key.endsWith('At') || key === 'containerID') {
    return undefined;
  }
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
  return isObject ? Object.fromEntries(Object.entries(value).sort()) : value;
}
