// The cases of the other oracles. They share their daemons, so each oracle is one scenario here.
import { readFileSync } from 'node:fs';
import { fetchOfficial, officialApiServerProgram } from '../../../harness/official-programs.ts';
import type { ApiClient } from '../../apiserver/api-client.ts';
import { PATIENCE, runScenarios } from '../../controllers/run.ts';
import { scenarios } from '../../controllers/scenarios/index.ts';
import type { Captures, SideName } from '../capture.ts';

const get = async (api: ApiClient, path: string) => String((await api.send({ method: 'GET', path })).body);

/** That oracle always plays both sides, because each step waits until they agree. */
export async function controllerCases(): Promise<Captures> {
  let captures: Captures;
  await runScenarios({
    programs: await fetchOfficial(),
    // The others vary these at random, or need the cluster to themselves, which takes 20 minutes.
    scenarios: Object.entries(scenarios).filter(([name, { alone }]) => !alone && !name.startsWith('changes-')),
    seed: 1,
    patience: PATIENCE,
    onReport: (name, report) => report === '' || console.log(`The objects of ${name} differ:\n${report}`),
    onEnd: async ([official, wherry]) => {
      captures = { official: await official.capture(), wherry: await wherry.capture() };
    },
  });
  return captures;
}

/** The other suites vary objects that are valid or invalid in the same ways. */
const apiSuites = ['requests', 'stories', 'permissions', 'subresources', 'admission', 'limits'];

/**
 * Wherry removes the series of deleted webhooks, policies and kinds, so it is scraped while they exist.
 * @returns the scrapes, which are added as the cases run
 */
function scrapeBeforeDeletions(api: ApiClient): readonly string[] {
  const scrapes: string[] = [];
  const send = api.send.bind(api);
  api.send = async (request) => {
    const endsSeries = /^\/apis\/(admissionregistration|apiextensions)\./.test(request.path);
    if (request.method === 'DELETE' && endsSeries) {
      scrapes.push(await get(api, '/metrics'));
    }
    return send(request);
  };
  return scrapes;
}

export const apiCases = (): Promise<Captures> => withApiSuites(apiSuites);

/** That oracle's servers have alpha features, so their start shows signs that other healthy servers do not. */
export const apiStart = (): Promise<Captures> => withApiSuites([]);

async function withApiSuites(suites: readonly string[]): Promise<Captures> {
  const { clientsOf, logFiles, startServers, stopServers } = await import('../../apiserver/servers.ts');
  const { compareServers, prepareServers } = await import('../../apiserver/compare-servers.ts');
  await using cleanUp = new AsyncDisposableStack();
  cleanUp.defer(stopServers);
  const servers = await startServers(await officialApiServerProgram());
  for (const server of clientsOf(servers)) {
    cleanUp.defer(() => server.close());
  }
  const material = await prepareServers(servers);
  const earlier = { official: [], wherry: scrapeBeforeDeletions(servers.wherry) };
  for (const suite of suites) {
    await compareServers(servers, material, suite, {});
  }
  const capture = async (side: SideName) => {
    const log = readFileSync(logFiles[side], 'utf8');
    const last = { daemon: 'apiserver', log, metrics: await get(servers[side], '/metrics') };
    return { daemons: [...earlier[side].map((metrics) => ({ ...last, log: '', metrics })), last], events: [] };
  };
  return { official: await capture('official'), wherry: await capture('wherry') };
}

/** One case for each way in which a pod fails. */
const failingPods = `
  deadline restart-back-off init-fails delete-without-volume resources-oom
  post-start-fails post-start-refused pre-stop-fails pre-stop-refused pre-stop-too-long
  answer-503 answer-redirect-away probe-refused probe-unknown-port probe-exec-absent probe-exec-slow
  failing-liveness failing-startup env-absent-secret command-none command-absent context-root-refused
  unmountable-map unmountable-secret unmountable-projected unmountable-host-folder mount-sub-path-unset
  local-absent local-sub-path-link-out claim-absent claim-unbound csi-stage-fails csi-publish-fails inline-no-driver
  class-unknown-handler names-dns-too-many names-fqdn-too-long
  sysctl-unsafe resources-too-much-cpu resources-absent-device admission-selector
  image-never image-invalid image-absent image-absent-secret`.match(/\S+/g);

export async function kubeletCases(name: SideName): Promise<Captures> {
  // These modules look for the official kubelet when they are loaded.
  const { groups } = await import('../../kubelet/cases/index.ts');
  const { withNodes } = await import('../../kubelet/nodes.ts');
  const { inTurns, observe } = await import('../../kubelet/observe.ts');
  const { officialLogFile } = await import('../../kubelet/official-node.ts');
  const all = Object.assign({}, ...Object.values(groups));
  const cases = failingPods.map((pod) => ({ pod, podCase: all[pod] }));
  let captures: Captures;
  await withNodes({ official: name === 'official', csi: true }, async ({ [name]: side }) => {
    await inTurns(cases, async ({ pod, podCase }) => void (await observe(side, pod, podCase)));
    const logFile = name === 'official' ? officialLogFile : side.cluster.path('logs/kubelet-node-1.jsonl');
    const path = `/api/v1/nodes/${side.node}/proxy/metrics`;
    const metrics = `${await get(side.api, path)}\n${await get(side.api, `${path}/probes`)}`;
    // That oracle compares the events. It deletes a pod at its first failure, so none has the time to repeat.
    captures = {
      [name]: { daemons: [{ daemon: 'kubelet', log: readFileSync(logFile, 'utf8'), metrics }], events: [] },
    };
  });
  return captures;
}
