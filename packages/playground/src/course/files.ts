import { didYouMean, ownValue } from '@wherry/formats';
import { text } from './files.build-time.ts';

type Kind = 'experiment' | 'challenge';

const files: Readonly<Record<Kind, Readonly<Record<string, string>>>> = JSON.parse(text);

export const builtInNames = (kind: Kind): readonly string[] => Object.keys(files[kind]);

/**
 * The YAML of one of the lab's files.
 * @throws Error for an unknown name
 */
export function builtInText(kind: Kind, name: string): string {
  const found = ownValue(files[kind], name);
  if (found !== undefined) return found;
  const names = builtInNames(kind);
  const listed = kind === 'experiment' ? ': "wherry lab list" lists them' : `: there are ${names.join(', ')}`;
  throw new Error(`There is no ${kind} ${JSON.stringify(name)}${didYouMean(name, names) ?? listed}`);
}
