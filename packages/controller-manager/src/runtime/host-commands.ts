import { startProgram } from '@wherry/daemon';

const OUTPUT_BYTES_MAX = 1 << 20;

/**
 * Runs a program on this host.
 * @returns its stdout
 * @throws Error with its stderr if it fails
 */
export type RunHostCommand = (program: string, args: readonly string[], input?: string) => Promise<string>;

export const runHostCommand: RunHostCommand = (program, args, input = '') =>
  new Promise((resolve, reject) => {
    const child = startProgram(program, args);
    const output = { stdout: '', stderr: '' };
    for (const name of ['stdout', 'stderr'] as const) {
      child[name].setEncoding('utf8');
      child[name].on('data', (text: string) => {
        if (output[name].length < OUTPUT_BYTES_MAX) {
          output[name] += text;
        }
      });
    }
    const failed = (reason: string, cause?: Error) =>
      reject(new Error(`Cannot run ${program} ${args.join(' ')}: ${reason}`, { cause }));
    child.once('error', (cause) => failed(cause.message, cause));
    child.once('close', (code) => {
      if (code === 0) {
        resolve(output.stdout);
      } else {
        failed(output.stderr.trim() || `exit code ${code}`);
      }
    });
    // A program that exits early closes stdin; its exit code reports the failure.
    child.stdin.on('error', () => child.stdin.destroy());
    child.stdin.end(input);
  });
