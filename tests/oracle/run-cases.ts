import { setTimeout as sleep } from 'node:timers/promises';
import { DEADLINE_MS } from '../harness/deadline.ts';
import { newerWords, unaccepted } from './accepted.ts';
import type { ApiAnswer, ApiClient } from './api-client.ts';
import type { Case, PatientRequest } from './cases.ts';
import { differencesOf } from './differences.ts';
import { normalise, type PlainAnswer } from './normalise.ts';
import type { Sample } from './samples.ts';
import type { Servers } from './servers.ts';

export interface Finding {
  readonly case: string;
  readonly step: number;
  readonly differences: readonly string[];
  readonly official: PlainAnswer;
  readonly wherry: PlainAnswer;
}

export interface Outcome {
  readonly compared: number;
  readonly findings: readonly Finding[];
}

/** Runs the cases against both servers, `atOnce` at a time. */
export async function runCases(servers: Servers, cases: Iterable<Case>, atOnce: number): Promise<Outcome> {
  const findings: Finding[] = [];
  let compared = 0;
  const waiting = cases[Symbol.iterator]();
  const work = async (): Promise<void> => {
    for (let next = waiting.next(); next.done !== true; next = waiting.next()) {
      for await (const finding of runCase(servers, next.value)) {
        compared += 1;
        if (finding.differences.length > 0) findings.push(finding);
      }
    }
  };
  await Promise.all(Array.from({ length: atOnce }, work));
  return { compared, findings };
}

async function answerOf(server: ApiClient, request: PatientRequest): Promise<ApiAnswer> {
  const endMs = Date.now() + DEADLINE_MS;
  for (;;) {
    const answer = await server.send(await withRevision(server, request));
    if (request.revisionOf !== undefined && answer.status === 409 && Date.now() < endMs) continue;
    if (request.until === undefined || answer.status === request.until || Date.now() > endMs) return answer;
    await sleep(100);
  }
}

async function withRevision(server: ApiClient, request: PatientRequest): Promise<PatientRequest> {
  if (request.revisionOf === undefined) return request;
  const current = await server.send({ method: 'GET', path: request.revisionOf });
  const { resourceVersion } = JSON.parse(String(current.body)).metadata;
  const body = request.body as Sample;
  return { ...request, body: { ...body, metadata: { ...body.metadata, resourceVersion } } };
}

async function* runCase(servers: Servers, { before = [], exact, name, steps }: Case): AsyncGenerator<Finding> {
  const both = [servers.official, servers.wherry] as const;
  for (const request of before) await Promise.all(both.map((server) => server.send(request)));
  const answers: [ApiAnswer[], ApiAnswer[]] = [[], []];
  for (const [at, step] of steps.entries()) {
    const requests = answers.map((earlier) => (typeof step === 'function' ? step(earlier) : step));
    const ask = async (which: 0 | 1): Promise<PlainAnswer> => {
      const request = requests[which];
      const answer = await answerOf(both[which], request);
      answers[which].push(answer);
      const worded = which === 0 ? newlyWorded(answer) : answer;
      const plain = normalise(request, worded, typeof step === 'function', exact?.literals);
      return exact?.view === undefined ? plain : { ...plain, body: exact.view(plain.body) };
    };
    const [official, wherry] = await Promise.all([ask(0), ask(1)]);
    const { expects = official.status } = requests[0];
    if (official.status !== expects) {
      const difference = `the case expects ${expects} | official ${official.status} ${JSON.stringify(official.body)}`;
      yield { case: name, step: at, differences: [difference], official, wherry };
      return;
    }
    // Upstream's handler panicked, which Wherry need not reproduce.
    if (official.status === 0) continue;
    const differences = unaccepted(name, differencesOf(official, wherry), exact !== undefined);
    yield { case: name, step: at, differences, official, wherry };
  }
}

function newlyWorded({ status, headers, body }: ApiAnswer): ApiAnswer {
  if (headers['content-type']?.includes('protobuf') === true) return { status, headers, body };
  const renewed = (text: string) => newerWords.reduce((old, [words, newer]) => old.replace(words, newer), text);
  const { warning } = headers;
  return {
    status,
    headers: warning === undefined ? headers : { ...headers, warning: renewed(warning) },
    body: Buffer.from(renewed(body.toString())),
  };
}
