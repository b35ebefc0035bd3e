/**
 * Each sample runs one file of examples/. To demonstrate a rollout, echo has two versions, which differ only in their
 * response.
 */
export const samples = [
  { name: 'echo', version: '1', program: 'server.mjs', port: 8080 },
  { name: 'echo', version: '2', program: 'server.mjs', port: 8080 },
  { name: 'client', version: '1', program: 'client.mjs', port: 8080 },
  { name: 'webhook', version: '1', program: 'webhook.mjs', port: 8443 },
] as const;

/** The busybox applets to link, if the machine has busybox: enough to debug a pod. */
export const applets: readonly string[] = [
  'sh',
  'ls',
  'cat',
  'ps',
  'env',
  'ip',
  'wget',
  'nslookup',
  'ping',
  'sleep',
  'hostname',
  'id',
  'kill',
  'mount',
  'vi',
];
