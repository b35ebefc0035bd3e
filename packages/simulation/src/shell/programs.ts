// The programs that a terminal has besides the commands of `wherry`.
import { parseDuration } from '@wherry/formats';
import type { SimulatedCluster } from '../cluster/cluster.ts';
import { CURL_OPTIONS, transfer } from '../containers/clients.ts';
import type { ClientNetwork } from '../containers/host.ts';
import { readOptions } from '../sh/options.ts';
import { type Program, ProgramError, type Programs } from '../sh/process.ts';
import { commonPrograms } from '../sh/programs.ts';

const CURL_SECONDS = 10;
const CURL_HELP = `Usage: curl [options] <url>

Send a request from inside the cluster: curl web, curl web.shop:8080/healthz, curl 10.244.1.5:8080

Options:
  -n, --namespace <name>    resolve names as the pods of this namespace do (default: "default")
  --from <pod>              send it from this pod (default: from the first connected node)
  -m, --max-time <seconds>  give up after this long (default: ${CURL_SECONDS})
  -i, -I, -f, -s, -S, -L, -o, -H, -X, -w '%{http_code}'   as in the real curl
`;

const curl =
  ({ nodes, settings }: SimulatedCluster): Program =>
  (args, process) => {
    const options = readOptions('curl', args, `${CURL_OPTIONS} n|namespace= from= h|help`);
    if (options.has('h')) {
      process.stdout(CURL_HELP);
      return 0;
    }
    const namespace = options.value('n') ?? 'default';
    const from = options.has('from') ? `${namespace}/${options.value('from')}` : { namespace };
    if (settings.nodes === 0) {
      throw new ProgramError('the nodes of this cluster are hollow, so no pod runs a program that could answer');
    }
    if (typeof from === 'string' && nodes.uidOf(from) === undefined) {
      throw new ProgramError(`the pod ${from} does not run`);
    }
    const network: ClientNetwork = {
      request: (url, details, signal) => nodes.request({ ...details, url: url.href, from, signal }),
    };
    return transfer(options, process, network, CURL_SECONDS);
  };

/** This `sleep` also takes Go's durations. */
const sleep: Program = async ([time = ''], { system, signal }) => {
  const ms = parseDuration(/^[\d.]+$/.test(time) ? `${time}s` : time) ?? -1;
  if (ms < 0) {
    throw new ProgramError(`cannot sleep for "${time}": want seconds, or a duration such as 2m`);
  }
  await system.clock.sleep(ms, signal);
  return 0;
};

export const terminalPrograms = (cluster: SimulatedCluster): Programs => ({
  ...commonPrograms,
  sleep,
  curl: curl(cluster),
});

export const EDITORS: readonly string[] = ['vi', 'vim', 'nano'];

export const programNames: readonly string[] = [...Object.keys(commonPrograms), 'curl', ...EDITORS];
