// A stand-in for registry.k8s.io on a machine's own loopback. It has every name, with an image that cannot run.
import type { TestMachines } from './test-machines.ts';

const ADDRESS = '127.0.0.1:5000';

const SERVER = `
const digestOf = (bytes) => 'sha256:' + crypto.createHash('sha256').update(bytes).digest('hex');
const describe = (type, bytes) => ({ mediaType: 'application/vnd.oci.image.' + type, digest: digestOf(bytes), size: bytes.length });
const layer = Buffer.alloc(1024);
const architecture = process.arch === 'x64' ? 'amd64' : process.arch;
const rootfs = { type: 'layers', diff_ids: [digestOf(layer)] };
const config = Buffer.from(JSON.stringify({ architecture, os: 'linux', config: { Cmd: ['/absent'] }, rootfs }));
const mediaType = 'application/vnd.oci.image.manifest.v1+json';
const parts = { config: describe('config.v1+json', config), layers: [describe('layer.v1.tar', layer)] };
const manifest = Buffer.from(JSON.stringify({ schemaVersion: 2, mediaType, ...parts }));
http.createServer((request, response) => {
  const body = [config, layer].find((blob) => request.url.includes(digestOf(blob))) ?? manifest;
  response.writeHead(200, { 'content-type': mediaType, 'content-length': body.length, 'docker-content-digest': digestOf(body) });
  response.end(body);
}).listen(5000, '127.0.0.1');`;

/** Starts it until the next boot, and overwrites containerd's hosts.toml, as the user of a mirror does. */
export async function startMockRegistry(cluster: TestMachines, node: string): Promise<void> {
  await cluster.on(
    node,
    `cat >/run/mock-registry.js <<'END'${SERVER}\nEND
    systemd-run --unit mock-registry sh -c 'exec /usr/local/lib/wherry-programs/node --eval "$(cat /run/mock-registry.js)"'
    curl --silent --fail --retry 60 --retry-delay 1 --retry-connrefused http://${ADDRESS}/v2/
    mkdir -p /etc/containerd/certs.d/registry.k8s.io
    printf 'server = "http://%s"\\n[host."http://%s"]\\n' ${ADDRESS} ${ADDRESS} >/etc/containerd/certs.d/registry.k8s.io/hosts.toml`,
  );
}

/** The digest of each image of registry.k8s.io, by its name with a tag. */
export async function imageDigests(cluster: TestMachines, node: string): Promise<Record<string, string>> {
  const listed = await cluster.on(node, 'ctr --namespace k8s.io images list');
  const rows = listed.matchAll(/^(registry\.k8s\.io\/[^@\s]+) +\S+ +(\S+)/gm);
  return Object.fromEntries([...rows].map(([, name, digest]) => [name, digest]));
}
