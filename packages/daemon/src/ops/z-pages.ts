// `/flagz` and `/statusz`, behind the gates ComponentFlagz and ComponentStatusz.
// Upstream: k8s.io/apiserver/pkg/server/flagz and statusz.
import { type Gated, isGateOn, rfc3339 } from '@wherry/formats';
import type { Clock } from '../clock/clock.ts';
import type { VersionInfo } from './version.ts';

export interface ZPagesOptions extends Gated {
  /** Upstream's component name, for example `kube-scheduler`. */
  readonly name: string;
  /** Every flag with its value, as Go prints it. */
  readonly flags: Readonly<Record<string, string>>;
  readonly version: VersionInfo;
  readonly clock: Clock;
}

export interface ZPage {
  readonly status: number;
  readonly contentType: string;
  readonly body: string;
}

interface Content {
  readonly kind: 'Flagz' | 'Statusz';
  readonly component: string;
  readonly lines: readonly string[];
  readonly fields: object;
}

const GROUP = 'config.k8s.io';
const VERSIONS = ['v1beta1', 'v1alpha1'] as const;
const WARNING =
  'Warning: This endpoint is not meant to be machine parseable, has no formatting compatibility guarantees and is for debugging purposes only.';

export class ZPages {
  /** The paths `/flagz` and `/statusz`, each only if its feature gate is on. */
  readonly paths: readonly string[];
  readonly #options: ZPagesOptions;
  readonly #startedMs: number;

  constructor(options: ZPagesOptions) {
    // Upstream's API server has a shorter name on these pages.
    this.#options = { ...options, name: options.name === 'kube-apiserver' ? 'apiserver' : options.name };
    this.#startedMs = options.clock.now();
    this.paths = [
      ...(isGateOn(options, 'ComponentFlagz') ? ['/flagz'] : []),
      ...(isGateOn(options, 'ComponentStatusz') ? ['/statusz'] : []),
    ];
  }

  /**
   * @param accept the request's header
   * @param otherPaths the server's other paths for operators, which `/statusz` lists
   * @returns undefined for a path that it does not serve
   */
  answer(path: string, accept: string | undefined, otherPaths: readonly string[]): ZPage | undefined {
    if (!this.paths.includes(path)) {
      return undefined;
    }
    return render(path === '/flagz' ? this.#flagz() : this.#statusz(otherPaths), accept);
  }

  #flagz(): Content {
    const { name, flags } = this.#options;
    const sorted = Object.entries(flags).sort(([left], [right]) => (left < right ? -1 : 1));
    const lines = sorted.map(([flag, value]) => `${flag}=${value}`);
    return { kind: 'Flagz', component: name, lines, fields: { flags: Object.fromEntries(sorted) } };
  }

  #statusz(otherPaths: readonly string[]): Content {
    const { name, version, clock } = this.#options;
    const fields = {
      startTime: rfc3339(this.#startedMs),
      uptimeSeconds: Math.max(0, Math.floor((clock.now() - this.#startedMs) / 1000)),
      goVersion: version.goVersion,
      binaryVersion: version.gitVersion.slice(1),
      emulationVersion: `${version.emulationMajor}.${version.emulationMinor}`,
      paths: [...otherPaths, ...this.paths.filter((path) => path !== '/statusz')].sort(),
    };
    const lines = [
      `Started: ${unixDate(this.#startedMs)}`,
      `Up: ${uptime(fields.uptimeSeconds)}`,
      `Go version: ${fields.goVersion}`,
      `Binary version: ${fields.binaryVersion}`,
      `Emulation version: ${fields.emulationVersion}`,
      `Paths: ${fields.paths.join(' ')}`,
    ];
    return { kind: 'Statusz', component: name, lines, fields };
  }
}

function render({ kind, component, lines, fields }: Content, accept: string | undefined): ZPage {
  const form = chosenForm(accept, kind);
  switch (form) {
    case 'text': {
      const body = `\n${component} ${kind.toLowerCase()}\n${WARNING}\n${kind === 'Statusz' ? '\n' : ''}${lines.join('\n')}\n`;
      return { status: 200, contentType: 'text/plain; charset=utf-8', body };
    }
    case 'v1beta1':
    case 'v1alpha1':
      return json(200, { kind, apiVersion: `${GROUP}/${form}`, metadata: { name: component }, ...fields });
    case undefined: {
      const message = `only the following media types are accepted: text/plain, application/json;g=${GROUP};v=${VERSIONS[0]};as=${kind}`;
      const failure = { status: 'Failure', message, reason: 'NotAcceptable', code: 406 };
      return json(406, { kind: 'Status', apiVersion: 'v1', metadata: {}, ...failure });
    }
  }
}

function json(status: number, value: object): ZPage {
  return { status, contentType: 'application/json', body: `${JSON.stringify(value)}\n` };
}

/** As upstream, only a client that names the group, the version and the kind gets JSON. */
function chosenForm(accept: string | undefined, kind: string): 'text' | (typeof VERSIONS)[number] | undefined {
  const ranges = (accept?.trim() || '*/*').split(',').map((range) => {
    const [type = '', ...pairs] = range.split(';').map((part) => part.trim());
    const parameters = new Map(pairs.map((pair) => pair.split('=') as [string, string]));
    return { type, parameters, weight: Number(parameters.get('q') ?? 1) };
  });
  for (const { type, parameters } of ranges.sort((left, right) => right.weight - left.weight)) {
    const named = ['g', 'v', 'as'].flatMap((name) => parameters.get(name) ?? []).join();
    if (named === '' && ['text/plain', 'text/*', '*/*'].includes(type)) {
      return 'text';
    }
    const version = VERSIONS.find((each) => named === [GROUP, each, kind].join());
    if (version !== undefined && ['application/json', 'application/*', '*/*'].includes(type)) {
      return version;
    }
  }
  return undefined;
}

/** Go's layout `Mon Jan _2 15:04:05 MST 2006`. */
function unixDate(ms: number): string {
  const [weekday, day = '', month, year, time] = new Date(ms).toUTCString().split(/,? /);
  return `${weekday} ${month} ${day.replace(/^0/, ' ')} ${time} UTC ${year}`;
}

function uptime(seconds: number): string {
  const twoDigits = (count: number): string => String(Math.floor(count) % 60).padStart(2, '0');
  return `${Math.floor(seconds / 3600)} hr ${twoDigits(seconds / 60)} min ${twoDigits(seconds)} sec`;
}
