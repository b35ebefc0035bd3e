import { type Difference, differencesOf, outcomeDifferencesOf } from './answer-differences.ts';
import type { ApiAnswer, ApiClient } from './api-client.ts';
import type { Case } from './cases.ts';
import { Conversation } from './conversation.ts';
import { normalise, type PlainAnswer } from './normalise.ts';
import { ObjectWatches } from './object-watches.ts';
import { askOfficial, type Servers } from './servers.ts';

/** A step of a case whose answers differ. */
export interface Finding {
  readonly case: string;
  /** The first step is 1. */
  readonly step: number;
  readonly request: string;
  /** The body of the request. */
  readonly sent?: unknown;
  readonly differences: readonly Difference[];
  readonly official: PlainAnswer;
  readonly wherry: PlainAnswer;
}

/** Runs the cases of one suite against both servers, and collects what differs. */
export class CaseRunner {
  readonly findings: Finding[] = [];
  /** The names of the cases that ran. */
  readonly ran = new Set<string>();
  answerCount = 0;
  eventCount = 0;
  readonly #servers: Servers;
  readonly #suite: string;
  readonly #watches = new Map<ApiClient, ObjectWatches>();

  constructor(servers: Servers, suite: string) {
    this.#servers = servers;
    this.#suite = suite;
  }

  async run(cases: Iterable<Case>, atOnce: number): Promise<void> {
    const waiting = cases[Symbol.iterator]();
    const work = async (): Promise<void> => {
      for (let next = waiting.next(); next.done !== true; next = waiting.next()) {
        await this.#runCase(next.value);
      }
    };
    await Promise.all(Array.from({ length: atOnce }, work));
  }

  async close(): Promise<void> {
    for (const watches of this.#watches.values()) {
      await watches.close();
    }
  }

  async #runCase(each: Case): Promise<void> {
    this.ran.add(each.name);
    const plainAnswers = async (server: ApiClient) => (await this.#play(each, server)).map(({ plain }) => plain);
    const [theirs, ours] = await Promise.all([
      askOfficial(this.#servers, `${this.#suite}: ${each.name}`, plainAnswers),
      this.#play(each, this.#servers.wherry),
    ]);
    for (const [index, { request, plain: wherry }] of ours.entries()) {
      const official = theirs[index];
      this.answerCount += 1;
      this.eventCount += official.events.length;
      const title = `${request.method} ${request.path}`;
      const expects = request.expects ?? request.until ?? official.status;
      if (official.status !== expects) {
        const answer = `${official.status} ${JSON.stringify(official.body)}`;
        throw new Error(`${each.name}: ${title} expects ${expects}, but the official server answers ${answer}`);
      }
      const differences = (each.isRandom ? outcomeDifferencesOf : differencesOf)(official, wherry);
      if (differences.length === 0) {
        continue;
      }
      const sent = request.body;
      this.findings.push({ case: each.name, step: index + 1, request: title, sent, differences, official, wherry });
      if (each.isRandom) {
        return;
      }
    }
  }

  /** Sends all requests of a case to one server. */
  async #play({ after = [], before = [], literals, steps, view }: Case, server: ApiClient) {
    const watches = this.#watches.getOrInsertComputed(server, () => new ObjectWatches(server));
    const conversation = new Conversation(server, watches);
    for (const request of before) {
      await conversation.exchange(request);
    }
    const answers: ApiAnswer[] = [];
    const played = [];
    for (const step of steps) {
      const isOwn = typeof step === 'function';
      const request = isOwn ? step(answers) : step;
      const { answer, events } = await conversation.exchange(request);
      answers.push(answer);
      const plain = normalise(request, { answer, events }, { isOwn, literals, view, port: server.port });
      played.push({ request, plain });
    }
    for (const request of after) {
      await conversation.exchange(request);
    }
    return played;
  }
}
