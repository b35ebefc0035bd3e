// Commands of kind and minikube that people type by habit, and what does the same here.

const START = '"wherry up" starts or resumes a cluster, and "wherry up --name <cluster>" a further one';
const LIST = '"wherry clusters" lists the clusters';
const LOAD = '"wherry image load <image-or-archive>" loads an image into the nodes';
const KUBECONFIG = 'A cluster\'s kubeconfig is ~/.wherry/<name>/kubeconfig, and "wherry config view --raw" prints it';
const PUBLISH = '"wherry up --publish <node port>" makes a Service answer on 127.0.0.1';
const ADD_ONS = 'The add-ons run by default; "wherry up --disable <add-on>" stops one, and "<add-on>-" starts it again';
const REMOVE = '"wherry down --delete" removes a cluster';

/** The keys are the words that a command begins with. */
const advice: ReadonlyMap<string, string> = new Map([
  // kind
  ['create cluster', START],
  ['delete cluster', REMOVE],
  ['delete clusters', REMOVE],
  ['get clusters', LIST],
  ['get kubeconfig', KUBECONFIG],
  ['export kubeconfig', KUBECONFIG],
  ['export logs', '"wherry daemon logs <daemon>" prints the log of a daemon'],
  ['load', LOAD],
  ['build node-image', '"wherry node image" builds the image of a machine'],
  // minikube
  ['start', START],
  ['stop', '"wherry down" stops a cluster and keeps its data; with --delete it removes the cluster'],
  ['profile', LIST],
  ['dashboard', '"wherry console --open" shows the cluster in a browser'],
  ['ssh', '"wherry node shell <node>" opens a shell on a node of "wherry up --kubeadm"'],
  ['service', PUBLISH],
  ['tunnel', PUBLISH],
  ['ip', '"wherry get nodes -o wide" shows the addresses of the nodes'],
  ['kubectl', 'The commands of kubectl need no prefix, as in "wherry get pods"'],
  ['pause', '"wherry daemon pause <daemon>" pauses a daemon'],
  ['unpause', '"wherry daemon resume <daemon>" resumes a daemon'],
  ['docker-env', LOAD],
  ['addons enable', ADD_ONS],
  ['addons disable', ADD_ONS],
  ['addons list', ADD_ONS],
  ['node add', '"wherry up --nodes <count>" adds nodes'],
  ['node list', '"wherry get nodes" lists the nodes'],
  ['node stop', '"wherry node kill <node>" stops a node'],
]);

/**
 * Call this only after a command line has failed. Before that the line may be right: "get clusters" lists a custom
 * resource of that name.
 * @returns undefined if it is no command of kind or minikube
 */
export function adviceForHabit(words: readonly string[]): string | undefined {
  const [first = '', second] = words;
  // Alone, this is minikube's command. With more words it is kubectl's.
  if (first === 'delete' && second === undefined) {
    return REMOVE;
  }
  return advice.get(`${first} ${second}`) ?? advice.get(first);
}
