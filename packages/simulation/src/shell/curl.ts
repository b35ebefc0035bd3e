// Exit codes and messages are those of curl.
import { Exit, Failure, hasCode } from '@wherry/kubectl/failure';
import type { Definition } from '../commands/site.ts';

interface CurlFlags {
  readonly namespace: string;
  readonly from?: string;
  readonly maxTime: string;
  readonly include?: true;
  readonly fail?: true;
}

export const curlCommand: Definition = (parent, { terminal, clock, signal }, { cluster }) => {
  const fail = (code: number, message: string): never => {
    terminal.err(`curl: (${code}) ${message}`);
    throw new Exit(code);
  };
  parent
    .command('curl')
    .description('Send a GET from inside the cluster: curl web, curl web.shop:8080/healthz, curl 10.244.1.5:8080')
    .argument('<url>', "with the name of a Service, or the address of a Service, a pod or a node's port")
    .option('-n, --namespace <name>', 'resolve names as the pods of this namespace do', 'default')
    .option('--from <pod>', 'send it from this pod (default: from the first connected node)')
    .option('-m, --max-time <seconds>', 'give up after this long', '10')
    .option('-i, --include', 'also print the status')
    .option('-f, --fail', 'fail for a status of 400 or more')
    .option('-s, --silent', 'has no effect: there is no progress meter')
    .option('-S, --show-error', 'has no effect: errors are always shown')
    .action(async (text: string, { namespace, from, maxTime, ...flags }: CurlFlags) => {
      const url =
        URL.parse(text.includes('://') ? text : `http://${text}`) ??
        fail(3, 'URL rejected: Malformed input to a URL function');
      if (url.protocol !== 'http:') fail(1, `Protocol "${url.protocol.slice(0, -1)}" not supported`);
      const timeoutMs = Number(maxTime) * 1000;
      if (!(timeoutMs > 0 && timeoutMs < Number.POSITIVE_INFINITY))
        throw new Failure(`--max-time is "${maxTime}", must be a number of seconds above 0`);
      const timeout = new AbortController();
      const timer = clock.setTimer(timeoutMs, () => timeout.abort());
      const origin = from === undefined ? { namespace } : `${namespace}/${from}`;
      const { status, body } = await cluster.nodes
        .request({ url: url.href, from: origin, signal: AbortSignal.any([signal, timeout.signal]) })
        .catch((error: unknown) => {
          if (timeout.signal.aborted) fail(28, `Operation timed out after ${timeoutMs} milliseconds`);
          if (hasCode(error, 'ENOTFOUND', 'EAI_AGAIN')) fail(6, `Could not resolve host: ${url.hostname}`);
          const failure = `Failed to connect to ${url.hostname} port ${url.port || 80}`;
          if (hasCode(error, 'ECONNREFUSED')) fail(7, `${failure}: Connection refused`);
          if (hasCode(error, 'EHOSTUNREACH')) fail(7, `${failure}: No route to host`);
          if (hasCode(error, 'ECONNRESET')) fail(56, 'Recv failure: Connection reset by peer');
          throw error;
        })
        .finally(() => timer.cancel());
      if (flags.fail && status >= 400) fail(22, `The requested URL returned error: ${status}`);
      await terminal.write(flags.include ? `HTTP/1.1 ${status}\n\n${body}` : body);
    });
};
