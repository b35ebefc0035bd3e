// The objects and steps of which the experiments are made.

const within = '30m';
export const labels = { app: 'a' };
export const shell = (script, more = {}) => ({ name: 'c', image: 'busybox', command: ['sh', '-c', script], ...more });
export const idle = (more = {}) => shell('trap exit TERM; sleep 9999 & wait', more);
export const object = (apiVersion, kind, fields) => ({ apiVersion, kind, metadata: { name: 'a', labels }, ...fields });
export const pod = (spec) => object('v1', 'Pod', { spec });
export const template = (spec) => ({ metadata: { labels }, spec });
export const workload = (kind, spec, podSpec = {}) =>
  object('apps/v1', kind, {
    spec: { selector: { matchLabels: labels }, template: template({ containers: [idle()], ...podSpec }), ...spec },
  });
export const job = (script, spec) =>
  object('batch/v1', 'Job', {
    spec: { template: template({ restartPolicy: 'Never', containers: [shell(script)] }), ...spec },
  });
export const quota = (pods) => object('v1', 'ResourceQuota', { spec: { hard: { pods } } });
export const readyAfter = (initialDelaySeconds) =>
  idle({ readinessProbe: { exec: { command: ['true'] }, initialDelaySeconds, periodSeconds: 2 } });

export const apply = (...objects) => ({ apply: objects });
const until = (condition) => ({ until: condition, within });
export const ready = (count, more = {}) => until({ pods: 'app=a', ready: count, ...more });
export const status = (name, fields) => until({ object: name, contains: { status: fields } });
export const gone = (name) => until({ object: name, exists: false });
export const wait = (seconds, note = 'wait') => ({ wait: `${seconds}s`, note });

export const DELAY = 'readinessProbe.initialDelaySeconds';
