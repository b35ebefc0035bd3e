// What can be said of a container from its spec alone.
import type { Container } from '@wherry/api';
import { parseImageReference } from '@wherry/kubelet';
import { builtins } from '../sh/builtins.ts';
import { baseName } from '../sh/files.ts';
import { parse } from '../sh/parse.ts';
import { commandsOf, SyntaxProblem, textOf } from '../sh/syntax.ts';
import { isSimulated, mayRun } from './container.ts';
import { commandLine, type Image, imageOf, pullFailure, sampleOf } from './images.ts';
import { OTHER_SCRIPT } from './samples.ts';

export const unknownImage = (reference: string): string => `the image "${reference}"`;

/**
 * Tells what is not simulated of a user's application. Whatever command an unknown image is given, it has programs and
 * files that the simulation does not know.
 */
export function whatALoadLacks(container: Container): string | undefined {
  const { image: reference = '' } = container;
  const canStart = parseImageReference(reference) !== undefined && pullFailure(reference) === undefined;
  return canStart && imageOf(reference).distribution === 'unknown'
    ? unknownImage(reference)
    : whatIsNotSimulated(container);
}

/** What the simulation lacks to run the container, as the subject of a sentence. More may show when it runs. */
export function whatIsNotSimulated({ image: reference = '', command, args }: Container): string | undefined {
  // A container whose image is invalid or cannot be pulled fails here as it does in a real cluster.
  if (parseImageReference(reference) === undefined) {
    return undefined;
  }
  if (sampleOf(reference) === undefined && pullFailure(reference) !== undefined) {
    return undefined;
  }
  const image = imageOf(reference);
  const [name, ...rest] = commandLine(image, command, args);
  if (name === undefined) {
    return unknownImage(reference);
  }
  if (
    image.distribution === 'sample' &&
    baseName(name) === 'node' &&
    baseName(rest[0] ?? '') !== sampleOf(reference)?.program
  ) {
    return OTHER_SCRIPT;
  }
  const script = /sh$/.test(name) && /^-\w*c/.test(rest[0] ?? '') ? rest[1] : undefined;
  try {
    const unknown = [name, ...namesIn(script ?? '')].find((each) => isUnknown(image, each));
    return unknown && `the program "${unknown}"`;
  } catch (error) {
    if (!(error instanceof SyntaxProblem)) {
      throw error;
    }
    return error.kind === 'unsupported' ? error.message : undefined;
  }
}

/** A path may be that of a mounted script. */
const isUnknown = (image: Image, name: string): boolean =>
  !/[$/]/.test(name.replace(/^(\/usr)?\/bin\//, '')) &&
  mayRun(image, baseName(name), true) &&
  !isSimulated(image, baseName(name));

function namesIn(script: string): readonly string[] {
  const commands = [...commandsOf(parse(script))];
  const functions = commands.flatMap((command) => (command.kind === 'function' ? command.name : []));
  const names: string[] = [];
  for (const command of commands) {
    if (command.kind !== 'simple') {
      continue;
    }
    const name = command.words.map(textOf).find((word) => word !== 'exec');
    if (name !== undefined) {
      names.push(name);
    }
  }
  return names.filter((name) => !Object.hasOwn(builtins, name) && !functions.includes(name));
}
