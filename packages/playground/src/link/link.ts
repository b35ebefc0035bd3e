// A recording in a URL's fragment: `version=…&run=<base64url of the deflated JSON>`.
import type { Recording, Scene } from '../protocol/recording.ts';
import { checkRecording } from './check.ts';
import { migrateRecording } from './migrate.ts';

/** Browsers take more, but mail programs and chats cut long links. */
export const LINK_CHARACTERS_MAX = 32_000;
const JSON_BYTES_MAX = 4 << 20;
const DEFAULT_SEED = 1;
const REFUSAL = 'This link cannot be opened';
/** With one of these keys, a link that names no scene starts a new cluster with the sample application. */
const APPLICATION_KEYS = ['chapter', 'seed', 'failures', 'mitigation'];

export const newRecording = (version: string, scene: Scene, seed = DEFAULT_SEED): Recording => ({
  version,
  seed,
  scene,
  mode: {},
  actions: [],
  untilUs: 0,
});

/** The scene that the course opens for a built-in experiment or challenge. */
export const namedScene = (kind: 'experiment' | 'challenge', name: string): Extract<Scene, { name: string }> =>
  kind === 'experiment' ? { kind, name, asLesson: true } : { kind, name };

/**
 * The fragment of a link to a new run of this scene, as short as people would write it.
 * @returns undefined if the scene has files of its own, which only `toFragment` can hold
 */
export function handWritten(scene: Scene): string | undefined {
  if (scene.kind === 'application') {
    return '';
  }
  if ('text' in scene || 'files' in scene) {
    return undefined;
  }
  return String(new URLSearchParams({ [scene.kind]: scene.kind === 'course' ? scene.file : scene.name }));
}

/**
 * @returns the fragment, without its `#`
 * @throws Error if the run is too long for a link
 */
export async function toFragment({ version, seed, scene, mode, actions, untilUs }: Recording): Promise<string> {
  const run = { seed, scene, mode, actions: actions.filter(([atUs]) => atUs <= untilUs), untilUs };
  checkRecording({ version, ...run }, 'This run does not fit in a link');
  const json = new Blob([JSON.stringify(run)]);
  const bytes = await readAtMost(json.stream().pipeThrough(new CompressionStream('deflate')), Infinity);
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  const base64url = base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  const fragment = `${new URLSearchParams({ version })}&run=${base64url}`;
  if (fragment.length > LINK_CHARACTERS_MAX || json.size > JSON_BYTES_MAX) {
    throw new Error('This run does not fit in a link, which has at most 32,000 characters. Save it as an experiment.');
  }
  return fragment;
}

/**
 * The link may also have `experiment=<name>`, `challenge=<name>`, `course=<file>`, `chapter=<name>`, `seed=<number>`,
 * `failures=<mode>` and `mitigation=<name>`, which people can write by hand.
 * @param link a URL, or its fragment
 * @param version the one that runs now
 * @returns undefined if the link names no run
 * @throws Error for a damaged link
 */
export async function fromLink(link: string, version: string): Promise<Recording | undefined> {
  const values = new URLSearchParams(link.slice(link.indexOf('#') + 1));
  const run = values.get('run');
  if (run === null) {
    return fromHandWritten(values, version);
  }
  if (run.length > LINK_CHARACTERS_MAX) {
    throw new Error(`${REFUSAL}: it has more than 32,000 characters.`);
  }
  let parsed: object;
  try {
    const base64 = atob(run.replaceAll('-', '+').replaceAll('_', '/'));
    const bytes = new Blob([Uint8Array.from(base64, (letter) => letter.charCodeAt(0))]);
    const json = await readAtMost(bytes.stream().pipeThrough(new DecompressionStream('deflate')), JSON_BYTES_MAX);
    parsed = JSON.parse(new TextDecoder().decode(json));
  } catch (cause) {
    const reason = cause instanceof RangeError ? cause.message : 'it is damaged. Was all of it copied?';
    throw new Error(`${REFUSAL}: ${reason}`, { cause });
  }
  return migrateRecording(checkRecording({ ...parsed, version: values.get('version') }, REFUSAL));
}

function fromHandWritten(values: URLSearchParams, version: string): Recording | undefined {
  const kind = (['experiment', 'challenge', 'course'] as const).find((each) => values.has(each));
  if (kind === undefined && !APPLICATION_KEYS.some((name) => values.has(name))) {
    return undefined;
  }
  const scene = kind === undefined ? { kind: 'application' as const } : writtenScene(kind, values.get(kind) ?? '');
  const mode = {
    ...(values.has('failures') && { failures: values.get('failures') }),
    ...(values.has('mitigation') && { mitigation: values.getAll('mitigation') }),
  };
  const recording = newRecording(version, scene, Number(values.get('seed') ?? DEFAULT_SEED));
  return migrateRecording(checkRecording({ ...recording, mode }, REFUSAL));
}

const writtenScene = (kind: 'experiment' | 'challenge' | 'course', name: string): Scene =>
  kind === 'course' ? { kind, file: name } : namedScene(kind, name);

async function readAtMost(stream: ReadableStream<Uint8Array<ArrayBuffer>>, bytesMax: number): Promise<Uint8Array> {
  const reader = stream.getReader();
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  let size = 0;
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    chunks.push(next.value);
    size += next.value.length;
    if (size <= bytesMax) {
      continue;
    }
    await reader.cancel();
    throw new RangeError('it unpacks to more than 4 MiB.');
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}
