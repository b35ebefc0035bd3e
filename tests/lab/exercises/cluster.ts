import { runLine, SimulatedCluster } from '@wherry/simulation/lab';

const { signal } = new AbortController();

/**
 * Starts a cluster on virtual time, which runs the source of this copy. Set WHERRY_TEST_LOGS=true to see every daemon's log.
 * @returns functions that take a line for the playground's terminal
 */
export async function simulatedCluster(settings, files = {}) {
  const print = process.env.WHERRY_TEST_LOGS === 'true' ? console.log : undefined;
  const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, print, ...settings });
  await cluster.run(cluster.up());

  /**
   * @param manifest what `-f manifest.json` reads
   * @returns the exit code, and all that the line printed
   */
  async function attempt(line, manifest = {}) {
    let output = '';
    const write = (text) => {
      output += text;
    };
    const options = { files: { ...files, 'manifest.json': JSON.stringify(manifest) }, write, signal };
    const code = await cluster.run(runLine(cluster, line, options));
    return { code, output: output.trim() };
  }

  /**
   * @returns what the line printed
   * @throws Error if it failed
   */
  async function run(line, manifest = {}) {
    const { code, output } = await attempt(line, manifest);
    if (code !== 0) {
      throw new Error(`"${line}" failed: ${output}`);
    }
    return output;
  }

  await run('sleep 2');
  return { attempt, run, apply: (manifest) => run('kubectl apply -f manifest.json', manifest) };
}

export const pod = (name, spec, metadata = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, ...metadata },
  spec: { containers: [{ name: 'main', image: 'wherry/echo:1' }], ...spec },
});
