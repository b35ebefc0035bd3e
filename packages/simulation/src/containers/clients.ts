// curl, and BusyBox's wget, nslookup and nc, with their exit codes and messages.
import { hasCode, parseIp } from '@wherry/formats';
import { baseName } from '../sh/files.ts';
import { type Options, readOptions } from '../sh/options.ts';
import { NotSimulated, type Process, ProgramError } from '../sh/process.ts';
import { openForWriting } from '../sh/redirect.ts';
import { unescaped } from '../sh/text.ts';
import { type ClientNetwork, type ContainerProgram, type PodResponse, withTimeout } from './host.ts';

/** When Linux gives up a connection that gets no answer. */
const CONNECT_SECONDS = 127;
const REDIRECTS_MAX = 10;

const statusTexts: Readonly<Record<number, string>> = {
  200: 'OK',
  301: 'Moved Permanently',
  302: 'Moved Temporarily',
  400: 'Bad Request',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Not Allowed',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
};

export const statusLine = (status: number): string => `${status} ${statusTexts[status] ?? ''}`.trimEnd();

const isUnknownName = (error: unknown): boolean => hasCode(error, 'ENOTFOUND', 'EAI_AGAIN');

/** @throws NotSimulated if a real cluster would find the name outside itself */
function refuseInternet(name: string): void {
  if (/\.(com|org|net|io|ch|edu|gov|info)\.?$/.test(name)) {
    throw new NotSimulated(`the internet, where ${name} is,`);
  }
}

/** The end of a message, if the error says what the simulation lacks. */
const noteOf = (error: unknown): string =>
  error instanceof Error && 'note' in error ? `\nsimulation: ${error.note}` : '';

function urlOf(text: string): URL | undefined {
  const url = URL.parse(text.includes('://') ? text : `http://${text}`) ?? undefined;
  if (url !== undefined && url.protocol !== 'http:') {
    throw new NotSimulated(`the protocol ${url.protocol.slice(0, -1)}`);
  }
  return url;
}

function secondsOf(text: string): number {
  const seconds = Number(text);
  if (!(seconds > 0 && seconds < Infinity)) {
    throw new ProgramError(`"${text}" is not a number of seconds above 0`, 2);
  }
  return seconds;
}

async function followed(url: URL, send: (url: URL) => Promise<PodResponse>, left: number): Promise<PodResponse> {
  const response = await send(url);
  const next = URL.parse(response.headers?.['location'] ?? 'none:', url.href);
  return left > 0 && next?.protocol === 'http:' ? followed(next, send, left - 1) : response;
}

function headersOf(lines: readonly string[], agent: string): Record<string, string> {
  const pairs = lines.map((line) => /^([^:]*):?\s*(.*)/s.exec(line) ?? []);
  return {
    'user-agent': agent,
    ...Object.fromEntries(pairs.map(([, name = '', value]) => [name.toLowerCase(), value])),
  };
}

export const CURL_OPTIONS = [
  'm|max-time|connect-timeout= i|include I|head f|fail s|silent S|show-error L|location k|insecure',
  'o|output= w|write-out= H|header= X|request=',
].join(' ');

/** @param seconds its time limit, unless an option gives one */
export async function transfer(options: Options, process: Process, network: ClientNetwork, seconds: number) {
  const [text, ...others] = options.operands;
  if (text === undefined) {
    throw new ProgramError('(2) no URL specified', 2);
  }
  if (others.length > 0) {
    throw new NotSimulated('curl with several URLs');
  }
  const url = urlOf(text);
  if (url === undefined) {
    throw new ProgramError('(3) URL rejected: Malformed input to a URL function', 3);
  }
  const timeoutMs = secondsOf(options.value('m') ?? String(seconds)) * 1000;
  const method = options.value('X') ?? (options.has('I') ? 'HEAD' : 'GET');
  const details = { method, headers: headersOf(options.values('H'), 'curl') };
  const writeOut = (status: number): void => {
    const format = unescaped(options.value('w') ?? '').replaceAll('%{http_code}', String(status).padStart(3, '0'));
    if (format.includes('%{')) {
      throw new NotSimulated('a variable of --write-out other than http_code');
    }
    process.stdout(format);
  };
  const { status, body, contentType, headers } = await withTimeout(process, timeoutMs, (signal) =>
    followed(url, (next) => network.request(next, details, signal), options.has('L') ? REDIRECTS_MAX : 0),
  ).catch((error: unknown) => {
    const [code, message] = curlFailure(error, url, timeoutMs);
    writeOut(0);
    throw new ProgramError(`(${code}) ${message}${noteOf(error)}`, code);
  });
  if (options.has('f') && status >= 400) {
    throw new ProgramError(`(22) The requested URL returned error: ${status}`, 22);
  }
  const target = options.value('o') ?? '-';
  const write = target === '-' ? process.stdout : openForWriting(process, target, false);
  if (options.has('i') || options.has('I')) {
    const all = { ...headers, 'content-type': contentType ?? 'text/plain', 'content-length': Buffer.byteLength(body) };
    const lines = Object.entries(all).map(
      ([name, value]) => `${name.replace(/\b\w/g, (first) => first.toUpperCase())}: ${value}\n`,
    );
    write(`HTTP/1.1 ${statusLine(status)}\n${lines.join('')}\n`);
  }
  if (method !== 'HEAD') {
    write(body);
  }
  writeOut(status);
  return 0;
}

/** @throws the error, unless it is one of the network */
function curlFailure(error: unknown, { hostname, port }: URL, timeoutMs: number): readonly [number, string] {
  const failure = `Failed to connect to ${hostname} port ${port || 80}`;
  if (hasCode(error, 'ETIMEDOUT')) {
    return [28, `Operation timed out after ${timeoutMs} milliseconds`];
  }
  if (hasCode(error, 'ECONNREFUSED')) {
    return [7, `${failure}: Connection refused`];
  }
  if (hasCode(error, 'EHOSTUNREACH')) {
    return [7, `${failure}: No route to host`];
  }
  if (hasCode(error, 'ECONNRESET')) {
    return [56, 'Recv failure: Connection reset by peer'];
  }
  if (!isUnknownName(error)) {
    throw error;
  }
  refuseInternet(hostname);
  return [6, `Could not resolve host: ${hostname}`];
}

export const curl: ContainerProgram = (args, process, host) =>
  transfer(readOptions('curl', args, CURL_OPTIONS), process, host, CONNECT_SECONDS);

export const wget: ContainerProgram = async (args, process, host) => {
  const options = readOptions('wget', args, 'q|quiet O|output-document= T|timeout= t|tries= spider header=');
  const [text = ''] = options.operands;
  const url = urlOf(text);
  if (url === undefined) {
    throw new ProgramError(`bad address '${text}'`);
  }
  const say = options.has('q') ? () => undefined : (line: string) => process.stderr(`${line}\n`);
  const details = { headers: headersOf(options.values('header'), 'Wget') };
  let ip = url.hostname;
  const timeoutMs = secondsOf(options.value('T') ?? `${CONNECT_SECONDS}`) * 1000;
  const download = async (signal: AbortSignal): Promise<PodResponse> => {
    if (!parseIp(ip)) {
      ip = (await host.lookUp(ip)).addresses[0] ?? ip;
    }
    say(`Connecting to ${url.host} (${ip}:${url.port || 80})`);
    return followed(url, (next) => host.request(next, details, signal), REDIRECTS_MAX);
  };
  const { status, body } = await withTimeout(process, timeoutMs, download).catch((error: unknown) => {
    throw new ProgramError(wgetFailure(error, url, ip) + noteOf(error));
  });
  if (status >= 400) {
    throw new ProgramError(`server returned error: HTTP/1.1 ${statusLine(status)}`);
  }
  const name = options.value('O') ?? (baseName(url.pathname) || 'index.html');
  if (options.has('spider')) {
    say('remote file exists');
  } else if (name === '-') {
    say('writing to stdout');
    process.stdout(body);
    say('written to stdout');
  } else {
    say(`saving to '${name}'`);
    openForWriting(process, name, false)(body);
    say(`'${name}' saved`);
  }
  return 0;
};

function wgetFailure(error: unknown, { host, hostname }: URL, ip: string): string {
  if (hasCode(error, 'ETIMEDOUT')) {
    return 'download timed out';
  }
  if (hasCode(error, 'ECONNREFUSED')) {
    return `can't connect to remote host (${ip}): Connection refused`;
  }
  if (hasCode(error, 'EHOSTUNREACH')) {
    return `can't connect to remote host (${ip}): No route to host`;
  }
  if (hasCode(error, 'ECONNRESET')) {
    return 'error getting response: Connection reset by peer';
  }
  if (!isUnknownName(error)) {
    throw error;
  }
  refuseInternet(hostname);
  return `bad address '${host}'`;
}

export const nslookup: ContainerProgram = async (args, { system, stdout }, host) => {
  const [name, server] = readOptions('nslookup', args, '').operands;
  if (name === undefined || server !== undefined || parseIp(name)) {
    throw new NotSimulated('nslookup with other than one name');
  }
  const [, address] = /^nameserver\s+(\S+)/m.exec(system.files.read('/etc/resolv.conf')) ?? [];
  const heading = `Server:\t\t${address}\nAddress:\t${address}:53\n\n`;
  try {
    const found = await host.lookUp(name);
    stdout(`${heading}${found.addresses.map((ip) => `Name:\t${found.name}\nAddress: ${ip}\n`).join('')}\n`);
    return 0;
  } catch (error) {
    if (!isUnknownName(error)) {
      throw error;
    }
    refuseInternet(name);
    if (hasCode(error, 'EAI_AGAIN')) {
      stdout(';; connection timed out; no servers could be reached\n\n');
    } else {
      stdout(`${heading}** server can't find ${name}: NXDOMAIN\n\n`);
    }
    return 1;
  }
};

export const nc: ContainerProgram = async (args, process, host) => {
  const options = readOptions('nc', args, 'z v w=');
  const [name = '', port = ''] = options.operands;
  if (!options.has('z') || !/^\d+$/.test(port)) {
    throw new NotSimulated('nc without -z and one port');
  }
  const timeoutMs = secondsOf(options.value('w') ?? `${CONNECT_SECONDS}`) * 1000;
  try {
    await withTimeout(process, timeoutMs, (signal) => host.connect(name, Number(port), signal));
    if (options.has('v')) {
      process.stderr(`${name} (${name}:${port}) open\n`);
    }
    return 0;
  } catch (error) {
    if (isUnknownName(error)) {
      throw new ProgramError(`bad address '${name}'`);
    }
    if (!hasCode(error, 'ETIMEDOUT', 'ECONNREFUSED', 'EHOSTUNREACH')) {
      throw error;
    }
    if (noteOf(error) !== '') {
      process.stderr(`${noteOf(error).trimStart()}\n`);
    }
    return 1;
  }
};
