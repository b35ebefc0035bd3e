// One file for all that this entry exports, since loading the simulation takes longer than the tests.
import { readFileSync } from 'node:fs';
import { unsimulatedCommands } from '@wherry/lab';
import { beforeAll, describe, expect, it } from 'vitest';
import { SimulatedCluster } from '../cluster/cluster.ts';
import { commandTree } from './command-tree.ts';
import { completeLine, onlyReads, runCommand, runLine } from './index.ts';
import { INSTALL_COMMAND } from './run-line.ts';

const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, nodes: 1 });
const files = { 'ns.yaml': 'apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n', lines: 'a\nB\nc\nd\ne\nb+\n' };
const commands = {
  lab: { summary: 'experiments', run: async (words, write) => write(words.join('|')) ?? words.length },
};

async function type(line: string, interruptMs = 60_000) {
  const interrupt = new AbortController();
  const timer = cluster.world.clock.setTimer(interruptMs, () => interrupt.abort());
  let output = '';
  const write = (text) => (output += text);
  const code = await cluster.run(runLine(cluster, line, { files, commands, write, signal: interrupt.signal }));
  timer.cancel();
  return { code, output };
}

describe('runCommand', () => {
  const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, schedulers: 2, nodes: 1 });
  const wherry = (line) => cluster.run(runCommand(cluster, line.split(' '), new AbortController().signal));
  const leaders = async () => (await cluster.members()).filter(({ leader }) => leader).map(({ name }) => name);

  beforeAll(() => cluster.run(cluster.up()));

  it("runs kubectl's commands, and lets time pass only while they wait for the cluster", async () => {
    const fromMs = cluster.world.clock.now();
    expect((await wherry('create deployment web --image wherry/echo:1')).stdout).toBe('deployment.apps/web created\n');
    expect(cluster.world.clock.now() - fromMs).toBeLessThan(20);
    expect((await wherry('rollout status deployment/web')).stdout).toContain('successfully rolled out');
    expect((await wherry('wait --for=delete deployment/web --timeout=2m')).code).toBe(1);
    expect(cluster.world.clock.now() - fromMs).toBeGreaterThan(120_000);
  });

  it.each([
    ['get pod missing', 'Error from server (NotFound): pods "missing" not found'],
    ['auth can-i get pods --as alice --as-group a --as-group b', 'no'],
    ['get pods --kubeconfig other', '--kubeconfig cannot be used inside a simulated cluster'],
    ['get pods --colour', "unknown option '--colour'"],
    ['pki renew apiserver', 'A simulated cluster has no command "pki"'],
    ['daemon kill scheduler', 'several of kind "scheduler": name one of scheduler-1, scheduler-2'],
    ['fault add slow-disk apiserver --delay 1s', 'apiserver-1 has no disk to break'],
    ['fault add cut-off agent/a --resource job.batch', 'by its plural'],
    ['fault add kill docker', 'a simulated node has no Docker engine'],
  ])('fails "%s" without changing the exit code of this process', async (line, text) => {
    const { code, output } = await wherry(line);
    expect([code, process.exitCode ?? 0, cluster.faults.active.size]).toEqual([1, 0, 0]);
    expect(output).toContain(text);
  });

  it('ends a fault when its virtual time is over', async () => {
    const before = (await leaders()).find((name) => name.startsWith('scheduler'));
    await wherry('fault add kill scheduler-leader --for 1m');
    await cluster.advance(30_000);
    expect(await wherry('status')).toMatchObject({ code: 2, stdout: expect.stringMatching(`${before} .* gone`) });
    expect((await wherry('status')).stdout).toContain('is active for another 30s: kill scheduler-leader');
    expect(await leaders()).toContain(before === 'scheduler-1' ? 'scheduler-2' : 'scheduler-1');
    await cluster.advance(31_000);
    expect((await wherry('status')).code).toBe(0);
  });

  it('counts the hits of each fault, and warns of a resource that it does not know', async () => {
    await wherry('fault add refuse-requests user/a,user/b --resource secrets');
    expect((await wherry('fault add cut-off user/c --resource widgets')).output).toContain('neither built in');
    await wherry('fault add stale-cache apiserver --delay 1ms');
    await wherry('fault add clock apiserver --skew 1s');
    await wherry('fault add clock apiserver --skew 2s');
    expect(cluster.process('apiserver').host.clock.now() - cluster.world.clock.now()).toBe(3_000);
    await wherry('create configmap late');
    for (const user of ['a', 'b', 'd']) {
      await wherry(`get secrets --as ${user}`);
    }
    const lastColumn = (await wherry('fault list')).stdout.match(/\S+$/gm);
    expect(lastColumn).toEqual(['HITS', '2', '0', expect.stringMatching(/^[1-9]\d*$/), '1', '1']);
    await wherry('fault clear --all');
  });

  it('reports a paused daemon as paused', async () => {
    cluster.process('scheduler-1').pause();
    const { stdout } = await wherry('status');
    cluster.process('scheduler-1').resume();
    expect(stdout).toMatch(/scheduler-1 .* paused/);
  });

  it('reports a daemon that has just been started as unhealthy', async () => {
    cluster.process('apiserver').kill();
    cluster.process('apiserver').start();
    expect((await wherry('status')).stdout).toMatch(/apiserver-1 .* unhealthy/);
    await cluster.run(cluster.untilReady());
  });

  it('keeps what was acknowledged through a power loss', async () => {
    await wherry('create configmap kept');
    await wherry('fault add power-loss store');
    expect((await wherry('get configmap kept --request-timeout 5s')).code).toBe(1);
    await wherry('fault clear --all');
    expect((await wherry('get configmap kept -o name')).stdout).toBe('configmap/kept\n');
  });

  it('restarts daemons with new flags, and returns to the old ones if they do not start', async () => {
    const flag = '--default-not-ready-toleration-seconds=7';
    expect((await wherry(`up --kube-apiserver-arg ${flag.slice(2)}`)).code).toBe(0);
    expect((await wherry('up --kube-apiserver-arg no-such-flag=1')).stderr).toContain('no-such-flag');
    expect(cluster.settings.args).toEqual({ apiserver: [flag] });
    await wherry('run tolerant --image wherry/echo:1');
    expect((await wherry('get pod tolerant -o jsonpath={.spec.tolerations[*].tolerationSeconds}')).stdout).toBe(
      '7 300',
    );
  });
});

describe('runLine', () => {
  beforeAll(async () => {
    await cluster.run(cluster.up());
    await type('run web --image wherry/echo:1 --port 8080 --expose && wait pod/web --for condition=Ready; sleep 1.5');
  });

  it.each([
    ['kubectl -n default get pod web -o name; k get ns default -o name', 'pod/web\nnamespace/default\n'],
    [
      'cat ns.yaml | wherry apply -f - && delete -f ./ns.yaml --dry-run=client -o name',
      'namespace/shop created\nnamespace/shop\n',
    ],
    ['create configmap c --from-file lines --dry-run=client -o jsonpath={.data.lines} | head -1', 'a\n'],
    ['get pod web -o jsonpath={.kind} | wc -l; get pod web -o jsonpath={.kind} | grep P', '0\nPod\n'],
    ['get pods -w | head -n 2 | wc -l', '2\n'],
    ['cat lines | grep -i -A1 b', 'B\nc\n--\nb+\n'],
    ['cat lines | grep -B 1 -e B -e d', 'a\nB\nc\nd\n'],
    [String.raw`cat lines | grep 'a\|b+'`, 'a\nb+\n'],
    ["cat lines | grep -vcE 'a|c'", '4\n'],
    ['cat lines | tail -2; cat lines | tail -n +6', 'e\nb+\nb+\n'],
    ['get pod missing -o name --ignore-not-found; echo \x1b[2J', '^[[2J\n'],
    ['export N=$(get pod web -o name)', ''],
    // As bash 5 prints them.
    ['echo {1..3} a{1..3} {a,b}', '1 2 3 a1 a2 a3 a b\n'],
    ['echo {a,b{1,2}}{x,} {08..10} {5..1..2} {a..c} {-1..1}', 'ax a b1x b1 b2x b2 08 09 10 5 3 1 a b c -1 0 1\n'],
    [
      'echo "{a,b}" {a} {} {a,b {"a,b"} {.items[0,1]} x{{a,b}} {1..a}',
      '{a,b} {a} {} {a,b {a,b} .items[0 1] x{a} x{b} {1..a}\n',
    ],
    ['v=1,2; echo {$v} {"$v",c}d', '{1,2} 1,2d cd\n'],
    ['for i in {1..2}; do echo $i $N; done > out; cat out', '1 pod/web\n2 pod/web\n'],
    [
      'apply --dry-run=client -o name -f - <<EOF\napiVersion: v1\nkind: Namespace\nmetadata: {name: a}\nEOF',
      'namespace/a\n',
    ],
    ['exec web -- hostname', 'web\n'],
    ['curl web:8080/healthz && curl -n kube-system web.default:8080/healthz', 'ok\nok\n'],
  ])('runs %s', async (line, output) => expect(await type(line)).toEqual({ code: 0, output }));

  it.each([
    ['get pod missing && echo next', 1, /not found\n$/],
    ['cat lines | grep x', 1, /^$/],
    ['apply -f package.json', 1, /does not exist; the files here are: lines, ns.yaml/],
    ['apply -f http://127.0.0.1:1/a.yaml', 1, /there is no network; the files here are/],
    ['apply -f -', 1, /nothing is piped/],
    ['delete pod web -i', 1, /no answer can be typed/],
    ['label pod web a=b -o go-template={{.kind}}', 1, /^error: Go templates need kubectl/],
    ['-n default exec web -- ps', 1, /the program "ps" is not simulated\n.*\n.*npm install/],
    ['port-forward web 8080', 1, /its curl reaches.*\n.*\n.*npm install/],
    ['fault add kill docker', 1, /no Docker engine\n.*\n.*npm install/],
    ['kubectl edit pod web', 1, /Only the playground has an editor/],
    ['echo first; get pods |', 2, /^sh: a command is missing at the end\n$/],
    ['get pods | jq', 2, /jsonpath/],
    ['echo a > /tmp/a', 1, /the editor has no folders/],
    ['echo a &', 2, /a job in the background is not simulated/],
    ['kubectl gte pods', 1, /did you mean "get"/],
    ['curl -n kube-system web:8080', 6, /Could not resolve host: web/],
    ['curl web:81', 7, /Connection refused/],
    ['curl -m 2 web:8080?delay=5000', 28, /timed out after 2000/],
    ['curl 10.0.0.1:2379', 56, /reset by peer/],
    ['lab run --help', 2, /^run\|--help$/],
  ])('fails %s', async (line, code, text) =>
    expect(await type(line)).toEqual({ code, output: expect.stringMatching(text) }),
  );

  it.each(['get pods -w', 'logs -f web', 'daemon logs scheduler -f --tail 1', 'echo a; sleep 1h'])(
    'writes the output of %s until it is interrupted, and runs nothing after it',
    async (line) => {
      const fromMs = cluster.world.clock.now();
      const { code, output } = await type(`${line}; create namespace never`, 500);
      expect([code, output === '', output.includes('never')]).toEqual([130, false, false]);
      expect(cluster.world.clock.now() - fromMs).toBe(500);
    },
  );

  it('interrupts a request that gets no answer', async () => {
    cluster.process('apiserver').pause();
    expect(await type('get pods', 500)).toEqual({ code: 130, output: '' });
    cluster.process('apiserver').resume();
  });

  it("explains a pod with the scheduler's attempt", async () => {
    expect((await type('why web')).output).toMatch(/node-1, the only node that fits.*create pods\/default\/web/s);
  });

  it('describes every command, and names the command that the README installs with', async () => {
    const all = (command) => [command, ...command.commands.flatMap(all)];
    const commands = commandTree()
      .commands.filter((command) => !(command.name() in unsimulatedCommands))
      .flatMap(all);
    expect(commands.filter((command) => command.description() === '').map((command) => command.name())).toEqual([]);
    expect((await type('help')).output).toMatch(/ lab +experiments/);
    expect((await type('help fault add')).output).toContain('store-leader');
    expect(readFileSync('README.md', 'utf8')).toContain(INSTALL_COMMAND);
  });
});

const objects = {
  'pods default': ['web-1'],
  'pods shop': ['cart'],
  'namespaces ': ['default', 'shop'],
  'nodes ': ['node-1'],
};
const known = {
  names: (resource, namespace) => objects[`${resource} ${namespace}`] ?? [],
  daemons: ['store-1', 'kubelet-node-1'],
  files: ['web.yaml'],
  commands: ['lab'],
};

it.each([
  ['la', ['lab', 'label']],
  ['get pods && kubectl rollout re', ['restart', 'resume']],
  ['k get dep', ['deployments']],
  ['get sv', ['svc']],
  ['get po ', ['web-1']],
  ['-n shop describe pod/', ['pod/cart']],
  ['logs --namespace=shop -f ', ['cart']],
  ['get pods -n s', ['shop']],
  ['get pods --output=y', ['--output=yaml']],
  ['get pods --show-l', ['--show-labels']],
  ['apply -f ', ['web.yaml']],
  ['drain ', ['node-1']],
  ['fault add kill-', ['kill-node']],
  ['fault add partition store-1 store-f', ['store-follower', 'store-followers']],
  ['fault add pause pods/s', ['pods/shop/cart']],
  ['daemon kill k', ['kubelet-node-1']],
  ['get pods | g', ['grep']],
  ['unknown ', []],
])('completes "%s"', (line, words) => expect(completeLine(line, known)).toEqual(words));

it.each([
  ['kubectl -n shop get pods | grep web; why web && curl web', true],
  ['help', true],
  ['delete --help', true],
  ['fault list', true],
  ['store member list', true],
  ['apply -f web.yaml --dry-run=server', true],
  ['get pods; delete pod web', false],
  ['get pod web -o yaml | apply -f -', false],
  ['apply -f web.yaml --dry-run=none', false],
  ['run web --image a -- --help', false],
  ['rollout undo deploy/web', false],
  ['fault clear --all', false],
  ['lab run leader', false],
  ['echo $(delete pod web)', false],
])('onlyReads("%s") is %s', (line, expected) => expect(onlyReads(line)).toBe(expected));
