// A trial is a cluster, some workloads and a few rounds. In a round, users and faults act side by side, and then the
// cluster must converge. Each trial leaves out most kinds of moves, so that those it has meet each other often.
import { type Random, shuffled } from '@wherry/daemon';
import type { RawExperiment } from '../experiments/read-experiment.ts';
import { type Cluster, drawCluster } from './clusters.ts';
import {
  cacheSkews,
  controllerFaults,
  electionFaults,
  failedWrites,
  missedChanges,
  nodeFaults,
  nodeLoss,
  reloadFaults,
  serverFaults,
  storeFaults,
  type Target,
} from './faults.ts';
import { podWriteFaults } from './pod-write-faults.ts';
import { daemonRestarts, memberRestarts } from './restarts.ts';
import { type Line, type Moves, REQUIRED, Script } from './script.ts';
import type { Workload } from './user.ts';
import { workloads } from './workloads.ts';

/** A generated experiment. */
export interface Plan {
  /** The content of the experiment's file, without the steps. */
  readonly head: Omit<RawExperiment, 'steps'>;
  readonly lines: readonly Line[];
}

export const TITLE = 'Found by wherry lab explore';
export const BEFORE_BACKUP = 'backup';
export const RESTORED = 'restored';

/** Moves of an administrator. They take a round without faults, since a fault would only make them fail. */
export const operations: Moves<Target> = {
  'send traffic during a rollout'({ script }) {
    const name = `traffic-${script.lines.length}`;
    script.attempt({ traffic: 'default/web', name }, { run: 'rollout restart deployment web' });
    script.wait(10_000, 14_000);
    script.attempt({ stop: name });
  },
  'transfer the leadership': ({ script, cluster }) =>
    script.attempt({ run: `store move-leader store-${script.between(1, cluster.stores)}` }),
  'replace a member of the store'({ script, cluster }) {
    const member = `store-${script.between(1, cluster.stores)}`;
    const saveAs = script.variable();
    const until = (run: string, matches: string) => ({ until: { run, matches }, within: '2m' });
    // A leader that is removed while it runs must hand over first.
    const isLeader = script.happens(0.5);
    if (isLeader) {
      script.attempt({ run: `store move-leader ${member}` });
    }
    const kill = { run: `daemon kill ${member}` };
    const removal = until(`store member remove ${member}`, 'voter');
    script.add(
      { run: 'store member list', matches: `${member} .*?(https://\\S+)`, saveAs },
      ...(isLeader ? [removal, { ...kill, optional: true }] : [kill, removal]),
      until(`store member add {{${saveAs}}} --learner`, 'daemon start'),
      { run: `daemon start ${member}`, note: REQUIRED },
      until(`store member promote ${member}`, `${member} +started +voter`),
    );
  },
  'restore the store from a backup'(target) {
    const { script } = target;
    script.add({ wait: '0s', name: BEFORE_BACKUP }, { run: 'store snapshot save {{folder}}/backup.db' });
    script.wait(1_000, 5_000);
    script.add({ run: 'down' }, { run: 'store snapshot restore {{folder}}/backup.db' }, { run: 'up', name: RESTORED });
  },
};

function operationChances({ cluster, workloads: chosen }: Target): Readonly<Record<string, number>> {
  const ofMembers = chosen.length === 0 ? 0.6 : 0.15;
  return {
    'send traffic during a rollout': chosen.includes(workloads.deployments) ? 0.3 : 0,
    'transfer the leadership': cluster.stores > 1 ? ofMembers : 0,
    'replace a member of the store': cluster.stores > 1 ? ofMembers : 0,
    'restore the store from a backup': 0.15,
  };
}

const WORKLOADS_PER_TRIAL = 4;
/** One trial in this many is about the store alone. Such a trial is short, and has more elections. */
const STORE_TRIAL_EVERY = 3;
/** One trial in this many, beginning with the second, has no fault until its end. Its time goes into what users do. */
const USERS_TRIAL_EVERY = 6;
/** One trial in this many has every mitigation, because those can have bugs too. */
const MITIGATED_TRIAL_EVERY = 5;

/** @param number counts the trials of a search from 1 */
export function generate(random: Random, number: number): Plan {
  const script = new Script(random);
  if (number % USERS_TRIAL_EVERY === 2) {
    return generateForUsers(script);
  }
  const focus = number % STORE_TRIAL_EVERY === 0 ? 'store' : 'workloads';
  const cluster = drawCluster(script, focus, number % MITIGATED_TRIAL_EVERY === 0);
  const chosen = focus === 'store' ? [] : shuffled(random, Object.values(workloads)).slice(0, WORKLOADS_PER_TRIAL);
  const rounds = new Rounds(script, cluster, chosen);
  for (const workload of chosen) {
    script.addAlone({ apply: workload.objects(rounds) });
  }
  rounds.play();
  for (const [name, chance] of Object.entries(operationChances(rounds))) {
    if (script.happens(chance)) {
      rounds.playOperation(name);
    }
  }
  rounds.play();

  // The last rounds play what would be drawn too seldom.
  if (focus === 'workloads') {
    rounds.playEach(missedChanges);
    rounds.playFailedWrites();
    rounds.playEach(daemonRestarts);
  } else {
    rounds.playEach(electionFaults);
    if (cluster.apiservers > 1) {
      rounds.playEach({ ...serverFaults, ...reloadFaults });
    }
    rounds.playEach(memberRestarts);
  }
  return { head: { title: TITLE, cluster, allowDataLoss: { from: BEFORE_BACKUP, to: RESTORED } }, lines: script.lines };
}

function generateForUsers(script: Script): Plan {
  const cluster = drawCluster(script, 'users');
  const rounds = new Rounds(script, cluster, Object.values(workloads));
  for (const workload of rounds.workloads) {
    script.addAlone({ apply: workload.objects(rounds) });
  }
  rounds.playAllChanges();
  const lastFaults = { ...podWriteFaults, ...nodeLoss };
  for (const name of Object.keys(lastFaults)) {
    script.scene++;
    script.play(lastFaults, name, rounds);
    script.converge();
  }
  return { head: { title: TITLE, cluster }, lines: script.lines };
}

/** Deals the moves of some tables, each once before any is dealt again. */
class Deck<Subject> {
  readonly #script: Script;
  readonly #moves: Moves<Subject>;
  readonly #left: string[] = [];

  constructor(script: Script, tables: readonly Moves<Subject>[]) {
    this.#script = script;
    this.#moves = Object.assign({}, ...tables);
  }

  play(subject: Subject): void {
    if (this.#left.length === 0) {
      this.#left.push(...shuffled(this.#script.random, Object.keys(this.#moves)));
    }
    const name = this.#left.pop();
    if (name !== undefined) {
      this.#script.play(this.#moves, name, subject);
    }
  }
}

/** Writes the rounds of one trial. */
export class Rounds implements Target {
  readonly script: Script;
  readonly cluster: Cluster;
  readonly nodes: number;
  readonly workloads: readonly Workload[];
  readonly #changes: Deck<Target>;
  readonly #faults: readonly Deck<Target>[];
  readonly #nodeFaults: Deck<Rounds>;
  readonly #afterRound: (() => void)[] = [];

  constructor(script: Script, cluster: Cluster, chosen: readonly Workload[]) {
    this.script = script;
    this.cluster = cluster;
    this.nodes = cluster.nodes;
    this.workloads = chosen;
    const hasNodes = cluster.nodes > 0;
    this.#changes = new Deck(script, hasNodes ? chosen.map(({ moves }) => moves) : []);
    this.#nodeFaults = new Deck(script, hasNodes ? [nodeFaults] : []);
    const elections = cluster.stores > 1 ? [electionFaults] : [];
    const tables = hasNodes
      ? [[controllerFaults], [controllerFaults], [controllerFaults], [serverFaults], [storeFaults, ...elections]]
      : [elections, elections, [storeFaults], [serverFaults, storeFaults]];
    this.#faults = tables.map((each) => new Deck(script, each));
  }

  change(): void {
    this.#changes.play(this);
  }

  afterRound(end: () => void): void {
    this.#afterRound.push(end);
  }

  play(): void {
    const { script } = this;
    script.scene++;
    if (this.nodes > 0 && script.happens(0.6)) {
      new Deck(script, [cacheSkews]).play(this);
    }
    this.#playUsers();
    for (let branches = script.between(1, 2); branches > 0; branches--) {
      this.#branch(script.between(1, 2), () => script.pick(...this.#faults).play(this));
    }
    if (script.happens(0.4)) {
      this.#branch(1, () => this.#nodeFaults.play(this));
    }
    this.#converge();
  }

  /** Each workload has a user of its own, who makes all its moves. The pauses let a missed event show. */
  playAllChanges(): void {
    const { script } = this;
    script.scene++;
    for (const { moves } of this.workloads) {
      const deck = new Deck(script, [moves]);
      this.#branch(Object.keys(moves).length, () => deck.play(this), 7_000);
    }
    // The second run of a CronJob shows its policy.
    this.#branch(1, () => script.addAlone({ wait: '2m' }));
    this.#converge();
  }

  playFailedWrites(): void {
    this.script.scene++;
    new Deck(this.script, [failedWrites]).play(this);
    this.#converge();
  }

  /** Plays all faults of one table in turn. The other rounds draw from so many that they seldom get to one of these. */
  playEach(faults: Moves<Target>): void {
    this.script.scene++;
    const deck = new Deck(this.script, [faults]);
    this.#branch(Object.keys(faults).length, () => {
      // Most are aimed at a leader or a follower, and the fault before may have left none.
      if (this.nodes === 0) {
        this.script.addAlone({ until: { leader: 'store' }, within: '10s', optional: true });
      }
      deck.play(this);
    });
    this.#converge();
  }

  playOperation(name: string): void {
    const { script } = this;
    script.scene++;
    this.#playUsers();
    this.#branch(1, () => script.play(operations, name, this));
    this.#converge();
  }

  #playUsers(): void {
    for (let users = Math.min(this.workloads.length, 2); users > 0; users--) {
      this.#branch(this.script.between(2, 3), () => this.change());
    }
  }

  #branch(moves: number, play: () => void, pauseMsMax = 2_000): void {
    const { script } = this;
    script.branch = (script.branch ?? 0) + 1;
    for (let move = 0; move < moves; move++) {
      script.addAlone({ wait: `${script.between(0, pauseMsMax)}ms` });
      play();
    }
  }

  #converge(): void {
    const { script } = this;
    script.branch = undefined;
    script.converge();
    if (this.#afterRound.length === 0) {
      return;
    }
    // Some controllers look only every 20 s, and must then leave things as they are.
    script.addAlone({ wait: `${script.between(20, 45)}s` });
    for (const end of this.#afterRound.splice(0)) {
      end();
    }
    script.converge();
  }
}
