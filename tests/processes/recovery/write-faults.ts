// Loaded into a command with --import. It kills the command before a write, or fails that write with ENOSPC.
// The write is the first that the file $FAULT_LOG does not list yet, and is appended there.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { relative } from 'node:path';

const { FAULT_LOG: log = '', FAULT_KIND: kind, FAULT_FOLDER: folder = '' } = process.env;
const isOperation = process.argv[2] === 'operate';
const isCommand = process.argv[1]?.endsWith('/launch.ts');

/** One loop writes some fifty of these. Unless $WHERRY_TEST_EVERY_WRITE is set, the first of each ending stands for all. */
const IN_LOOP =
  /(?<=\/)(?:pki\/(?!\.?(?:etcd\/\.?|front-proxy-)?ca\.|\.?sa\.).*(?=\.(?:crt|key))|kubeconfigs\/.*(?=\.conf))/;
const isSampled = (name) => process.env.WHERRY_TEST_EVERY_WRITE === undefined && IN_LOOP.test(name);

const counts = new Map();
let hasStruck = false;

function before(action, path) {
  if (hasStruck || !String(path).startsWith(`${folder}/`)) {
    return;
  }
  // Without what differs from run to run: times, PIDs, the hashes of keys and the names of a store's locks.
  const name = `${action} ${relative(folder, String(path)).replace(/[.-]\d+(-\d+\.tmp|\.stale)$|(?<=\/lock)-\d+-[0-9a-f]+$|\d{10,}(-[0-9a-f]{8})?/g, '#')}`;
  counts.set(name, (counts.get(name) ?? 0) + 1);
  const line = isSampled(name) ? name.replace(IN_LOOP, '*') : `${name} ${counts.get(name)}`;
  if (fs.readFileSync(log, 'utf8').split('\n').includes(line)) {
    return;
  }
  hasStruck = true;
  fs.appendFileSync(log, `${line}\n`);
  if (kind === 'ENOSPC') {
    throw Object.assign(new Error(`ENOSPC: no space left on device, ${action} '${path}'`), { code: 'ENOSPC' });
  }
  if (isOperation) {
    process.kill(process.ppid, 'SIGKILL');
  }
  process.kill(process.pid, 'SIGKILL');
}

/** @param target gives the path that the call changes, or nothing if it changes none */
function watch(module, action, target) {
  const original = module[action];
  const call = (...args) => {
    before(action, target(...args) || '');
    return original(...args);
  };
  module[action] = module === fs.promises ? async (...args) => call(...args) : call;
}

if (isCommand || isOperation) {
  const exists = (path) => fs.lstatSync(path, { throwIfNoEntry: false }) !== undefined;
  watch(fs, 'symlinkSync', (_, path) => path);
  if (kind === 'ENOSPC') {
    watch(fs.promises, 'open', (path, flags) => /^[wa]/.test(flags) && path);
    watch(fs.promises, 'mkdir', (path) => !exists(path) && path);
    // A draft's folder has room for its name.
    watch(fs.promises, 'rename', (from, to) => !from.endsWith('.tmp') && to);
  } else {
    watch(fs.promises, 'rename', (_, to) => to);
    watch(fs.promises, 'rm', (path) => !path.endsWith('.tmp') && exists(path) && path);
  }
  syncBuiltinESMExports();
}
