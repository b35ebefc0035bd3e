// Who somebody is and what he may do, asked of the API server by daemons that are servers themselves. Answers are kept for
// a while, so that a scraper that comes every few seconds costs the API server nothing.
import { createHash } from 'node:crypto';
import { resources, type SubjectAccessReview, type TokenReview } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import type { ApiClient } from '../api/api-client.ts';

export interface Caller {
  readonly name: string;
  readonly uid?: string;
  readonly groups: readonly string[];
  readonly extra?: Readonly<Record<string, readonly string[]>>;
}

/** What is wanted, as a SubjectAccessReview says it. */
export type Wanted = Pick<NonNullable<SubjectAccessReview['spec']>, 'resourceAttributes' | 'nonResourceAttributes'>;

export type Permission = { readonly allowed: true } | { readonly allowed: false; readonly reason: string };

export interface Access {
  /** Whose bearer token this is; undefined when it is nobody's. */
  authenticate(token: string): Promise<Caller | undefined>;
  permit(caller: Caller, wanted: Wanted): Promise<Permission>;
}

/** By a certificate that the listener has verified, or by a token. */
export interface Credentials {
  readonly certificate?: { readonly commonName: string; readonly organizations: readonly string[] };
  readonly token?: string;
}

export type Refused = { readonly code: 401 | 403; readonly message: string };

/** How long answers count. */
export interface AnswerAges {
  readonly tokenMs: number;
  readonly allowedMs: number;
  readonly deniedMs: number;
}

/** Upstream's, of components that serve pages of their own. What was refused may be granted any moment. */
const usualAges: AnswerAges = { tokenMs: 10_000, allowedMs: 10_000, deniedMs: 0 };

/** Who may do everything is not asked about: his requests must pass while the API server is away. */
const superusers = 'system:masters';
/** Upstream's number. The oldest answers go first. */
const answersMax = 8_192;

class Answers<T> {
  readonly #clock: Clock;
  readonly #kept = new Map<string, { readonly untilMs: number; readonly answer: T }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  async get(key: string, ask: () => Promise<T>, keepMs: (answer: T) => number): Promise<T> {
    const nowMs = this.#clock.monotonicMs();
    const known = this.#kept.get(key);
    if (known !== undefined && known.untilMs > nowMs) return known.answer;
    const answer = await ask();
    this.#kept.delete(key);
    this.#kept.set(key, { untilMs: nowMs + keepMs(answer), answer });
    const oldest = this.#kept.keys().next().value;
    if (this.#kept.size > answersMax && oldest !== undefined) this.#kept.delete(oldest);
    return answer;
  }
}

export class DelegatedAccess implements Access {
  readonly #client: ApiClient;
  readonly #ages: AnswerAges;
  readonly #callers: Answers<Caller | undefined>;
  readonly #permissions: Answers<Permission>;

  constructor(client: ApiClient, clock: Clock, ages = usualAges) {
    this.#client = client;
    this.#ages = ages;
    this.#callers = new Answers(clock);
    this.#permissions = new Answers(clock);
  }

  /** Whether somebody may have a page of this daemon. @returns undefined when the request may be answered */
  async refuse({ certificate, token }: Credentials, verb: string, path: string): Promise<Refused | undefined> {
    const byCertificate = certificate && {
      name: certificate.commonName,
      groups: [...certificate.organizations, 'system:authenticated'],
    };
    const caller = byCertificate ?? (token === undefined ? undefined : await this.authenticate(token));
    if (caller === undefined) return { code: 401, message: 'Unauthorized' };
    const { allowed } = await this.permit(caller, { nonResourceAttributes: { verb, path } });
    if (allowed) return undefined;
    return { code: 403, message: `forbidden: User "${caller.name}" cannot ${verb} path "${path}"` };
  }

  authenticate(token: string): Promise<Caller | undefined> {
    const { tokenMs, deniedMs } = this.#ages;
    const ask = async () => {
      const review: TokenReview = { spec: { token } };
      const { status } = await this.#client.create(resources.tokenreviews, review);
      const { username: name, uid, groups = [], extra } = status?.user ?? {};
      if (status?.authenticated !== true || name === undefined) return undefined;
      return { name, groups, ...(uid !== undefined && { uid }), ...(extra !== undefined && { extra }) };
    };
    // Tokens themselves are not kept in memory for longer than needed.
    const key = createHash('sha256').update(token).digest('base64');
    return this.#callers.get(key, ask, (caller) => (caller === undefined ? deniedMs : tokenMs));
  }

  async permit(caller: Caller, wanted: Wanted): Promise<Permission> {
    if (caller.groups.includes(superusers)) return { allowed: true };
    const { allowedMs, deniedMs } = this.#ages;
    const { name: user, groups, uid, extra } = caller;
    const spec = { user, groups, ...(uid !== undefined && { uid }), ...(extra !== undefined && { extra }), ...wanted };
    const ask = async (): Promise<Permission> => {
      const { status } = await this.#client.create(resources.subjectaccessreviews, { spec });
      return status?.allowed === true ? { allowed: true } : { allowed: false, reason: status?.reason ?? '' };
    };
    return this.#permissions.get(JSON.stringify(spec), ask, ({ allowed }) => (allowed ? allowedMs : deniedMs));
  }
}
