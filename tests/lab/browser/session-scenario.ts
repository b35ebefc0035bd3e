import { completeLine, onlyReads, runLine, SimulatedCluster } from '@wherry/simulation/lab';

const web = (image: string) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "${image}", resources: {requests: {cpu: 10m}}}]}
`;
const files = {
  'web.yaml': web('wherry/echo:1'),
  'web-2.yaml': web('wherry/echo:2'),
  'größe.txt': 'Grüße 🚤\n',
  'app.env': 'A=1\nB=zwei\n',
  'columns.txt': 'NAME NODE\n.metadata.name .spec.nodeName\n',
};

/** Each line with its exit code. One that is still running after 90 seconds is interrupted. */
export const session: readonly (readonly [line: string, code?: number])[] = [
  ['help'],
  ['kubectl get --help'],
  ['fault add --help'],
  ['rollout', 1],
  ['version && cluster-info && api-versions && api-resources -o wide'],
  ['kubectl apply -f web.yaml && k rollout status deployment/web'],
  ['expose deployment web --port 80 --target-port 8080; sleep 2; curl -i web; curl web.default:81', 7],
  ['curl nowhere', 6],
  ['-n kube-system get all -o wide --show-labels'],
  ['get pods --sort-by .metadata.name -o custom-columns-file=columns.txt'],
  ['get deploy web -o yaml; get svc -o json; get nodes -o "jsonpath={.items[*].metadata.name}"'],
  ['get pods -v 8 --request-timeout 5s --as zoë', 1],
  ['describe deployment,pods,nodes,services'],
  ['explain deployment.spec.strategy && explain pod.spec.tolerations --recursive'],
  ['diff -f web-2.yaml', 1],
  ['cat web-2.yaml | kubectl replace -f - && wait deployment/web --for jsonpath={.status.updatedReplicas}=2'],
  [
    "set env deploy/web -c 'w*' MODE=fast && set resources deploy/web --limits memory=64Mi && rollout history deploy/web",
  ],
  ['rollout undo deploy/web && rollout status deploy/web && scale deploy web --replicas 3'],
  [`patch deploy web -p '{"metadata":{"labels":{"tier":"front"}}}' && annotate deploy web "note=süß"`],
  ['create configmap texts --from-file text=größe.txt --from-env-file app.env --append-hash -o yaml'],
  ['create secret generic word --from-literal word=ß -o yaml && create token default'],
  [`echo '{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop"}}' | apply --server-side -f -`],
  ['run one --image wherry/echo:1 && wait pod/one --for condition=Ready && label pod one a=b && logs one'],
  ['logs -f one --timestamps', 130],
  ['why one --all && why deployment web && why deployment/web -o json'],
  ['top nodes && top pods -A && autoscale deployment web --min 3 --max 4'],
  ['events | grep -i -A1 scaled | tail -3; get pods --no-headers | wc -l; get pods -w | head -2'],
  [
    'cordon node-1 && uncordon node-1 && sleep 1 && taint node node-1 a=b:NoSchedule && drain node-2 --force --ignore-daemonsets',
  ],
  ['auth can-i --list && auth whoami && certificate approve missing', 1],
  ['delete pod --all --wait=false'],
  ['get pods -w', 130],
  ['node kill node-2 && node start node-2'],
  ['status && daemon list && daemon logs scheduler --tail 2 && store status && store hashkv'],
  ['store snapshot save backup.db && store member list'],
  [
    'fault kinds && fault add partition store-leader store-followers --for 10s && fault list && sleep 5 && fault clear --all',
  ],
  // The new controller-manager waits for the Lease of the old one to expire.
  ['down && up --kube-apiserver-arg event-ttl=2h && sleep 25 && get leases -A'],
  ['uncordon node-2; run site --image nginx --port 80 --expose; sleep 5; curl -i site; logs site; attach site', 130],
  [`exec site -- bash -c 'for i in {1..3}; do echo $RANDOM $(date); sleep 1; done | sort -n > /tmp/a; cat /tmp/a'`],
  ['run -i --rm --restart Never once --image busybox -- wget -O- site/none', 1],
  ['edit pod site', 1],
  ['apply -f https://example.com/web.yaml', 1],
  ['gte pods', 1],
  ['get pods --watc', 1],
];

/** Types the session into a new cluster. It runs in Node.js and in a browser. */
export async function playSession(seed: number, nextTurn: (fn: () => void) => unknown) {
  const cluster = new SimulatedCluster({ seed, nextTurn, stores: 3, nodes: 2 });
  const results = [];
  const type = async (line: string) => {
    const interrupt = new AbortController();
    const timer = cluster.world.clock.setTimer(90_000, () => interrupt.abort());
    let output = '';
    const code = await runLine(cluster, line, { files, signal: interrupt.signal, write: (text) => (output += text) });
    timer.cancel();
    results.push({ line, code, output });
  };
  await cluster.run(
    (async () => {
      await cluster.up();
      for (const [line] of session) {
        await type(line);
      }
    })(),
  );
  const known = { names: () => ['web'], daemons: [], files: [] };
  const looks = [await completeLine('get deploy/', known), await onlyReads('get pods')];
  return { results, looks, trace: cluster.world.trace.hash };
}
