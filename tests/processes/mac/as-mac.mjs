// Loaded into every Node.js process of a test, so that Wherry takes its branches for macOS on Linux.
import childProcess from 'node:child_process';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

Object.defineProperty(process, 'platform', { value: 'darwin' });
process.getuid = () => 501;

const { execFileSync } = childProcess;
const bootId = fs.readFileSync('/proc/sys/kernel/random/boot_id', 'utf8');
childProcess.execFileSync = (program, args, options) =>
  program === '/usr/sbin/sysctl' && args.includes('kern.bootsessionuuid')
    ? bootId
    : execFileSync(program, args, options);

/** Makes these functions find nothing below /proc and /sys. */
function hideKernelFiles(module, names) {
  for (const name of names) {
    const original = module[name];
    module[name] = (path, ...rest) =>
      original(/^\/(proc|sys)(\/|$)/.test(path) ? `/not-on-macos${path}` : path, ...rest);
  }
}
hideKernelFiles(fs, ['existsSync', 'openSync', 'readFileSync', 'readdirSync', 'readlinkSync', 'statSync']);
hideKernelFiles(fs.promises, ['open', 'readFile', 'readdir', 'readlink', 'stat']);
syncBuiltinESMExports();
