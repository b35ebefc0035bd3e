import type { Case } from './mistakes.ts';
import { FILE_NAME, type Outcome } from './subject.ts';

/** @returns what is wrong with Wherry's outcome; undefined if nothing is */
export function problemOf({ keys, strayKey }: Case, official: Outcome, wherry: Outcome): string | undefined {
  if (official.kind === 'exits') {
    if (wherry.kind === 'starts') {
      return `Wherry starts, and upstream exits: ${official.message}`;
    }
    if (!wherry.message.includes(FILE_NAME)) {
      return `the error names no file: ${wherry.message}`;
    }
    const namesKey = keys.length === 0 || keys.some((key) => names(wherry.message, key));
    return namesKey ? undefined : `the error does not name ${keys[0]}: ${wherry.message}`;
  }
  if (wherry.kind === 'exits') {
    return `upstream starts, and Wherry exits: ${wherry.message}`;
  }
  const differences = Object.entries(official.probe)
    .filter(([question, answer]) => wherry.probe[question] !== answer)
    .map(([question, answer]) => `${question}: upstream ${answer}, Wherry ${wherry.probe[question]}`);
  if (differences.length > 0) {
    return differences.join('; ');
  }
  const isSilent = strayKey !== undefined && !names(wherry.warnings ?? '', strayKey);
  return isSilent ? `Wherry does not warn of ${strayKey}` : undefined;
}

const names = (message: string, key: string): boolean => message.toLowerCase().includes(key.toLowerCase());
