// The files that say what a folder holds. Nothing can make them anew, so each is written twice.

import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { hasShape, type Shape } from '@wherry/formats';
import { Failure, hasCode } from '@wherry/kubectl/failure';
import { readJsonFile } from './json-file.ts';

/**
 * The format of a cluster's folder, recorded in its cluster.json, joined.json, container.json or machines.json; a file without one has format 1.
 * Raise it when an older release would misread the folder, and change the number in docs/operate/upgrading.md.
 */
export const FORMAT_VERSION = 1;
/** The latest format version of cluster.json. migrate.ts reads the earlier ones. */
export const FORMAT_VERSION_MAX = 4;

/** Turns the fields of a file into today's. */
type Migrate<T> = (fields: T, formatVersion: number) => T;

/** The folder was written by a later release. Unlike a damaged one, it must not be repaired or removed. */
export class UnknownFormat extends Failure {}

/** A file is damaged, and has no usable copy. */
export class Damaged extends Failure {}

/** The file and its copy. */
export const withCopy = (file: string): readonly [string, string] => [file, `${file}.copy`];

/**
 * Reads exactly this file.
 * @returns its fields without `formatVersion`
 * @throws UnknownFormat; Failure if it may not be read
 */
export function readVersioned<T extends object>(
  file: string,
  shape: Shape,
  migrate: Migrate<T> = (fields) => fields,
): T | 'missing' | 'damaged' {
  const found = readOwnFile(file);
  if (typeof found === 'string') {
    return found;
  }
  const { formatVersion = 1, ...fields } = found;
  const isKnown =
    Number.isInteger(formatVersion) && Number(formatVersion) >= 1 && Number(formatVersion) <= FORMAT_VERSION_MAX;
  if (isKnown) {
    return hasShape(fields, shape) ? migrate(fields as T, Number(formatVersion)) : 'damaged';
  }
  throw new UnknownFormat(
    `${file} has format version ${JSON.stringify(formatVersion)}, and this wherry reads versions up to ${FORMAT_VERSION_MAX}: it was written by a newer release. Upgrade wherry to use this cluster. Nothing was changed`,
  );
}

function readOwnFile(file: string): Record<string, unknown> | 'missing' | 'damaged' {
  try {
    return readJsonFile(file, {});
  } catch (cause) {
    const advice = hasCode(cause, 'EACCES')
      ? ': the cluster belongs to another user. Use sudo, or another WHERRY_HOME'
      : '';
    throw new Failure(`Cannot read ${file}${advice}`, { cause });
  }
}

/**
 * Reads the file, or its copy if the file is missing or damaged.
 * @param advice what to do if neither can be used
 * @throws UnknownFormat, Damaged; Failure if it may not be read
 */
export function readVersionedIfExists<T extends object>(
  file: string,
  shape: Shape,
  advice: string,
  migrate?: Migrate<T>,
): T | undefined {
  const own = readVersioned(file, shape, migrate);
  if (typeof own !== 'string') {
    return own;
  }
  const copy = readVersioned(withCopy(file)[1], shape, migrate);
  if (typeof copy !== 'string') {
    return copy;
  }
  if (own === 'missing') {
    return undefined;
  }
  throw new Damaged(`Cannot read ${file}: it is damaged. ${advice}`);
}

/** Returns undefined if the file is damaged, for a command that can do without the file. */
export function unlessDamaged<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof Damaged) {
      return undefined;
    }
    throw error;
  }
}

export async function writeVersioned(file: string, fields: object, formatVersion = FORMAT_VERSION): Promise<void> {
  const text = `${JSON.stringify({ formatVersion, ...fields }, undefined, 2)}\n`;
  for (const path of withCopy(file)) {
    await writeAtomically(path, text);
  }
}

export async function removeVersioned(file: string): Promise<void> {
  for (const path of withCopy(file)) {
    await rm(path, { force: true });
  }
}

/**
 * @returns an error if a newer release wrote the folder; undefined otherwise, even if its files are missing or damaged
 */
export function unknownFormat(folder: string): UnknownFormat | undefined {
  for (const name of ['cluster.json', 'joined.json', 'container.json', 'machines.json', 'compose.json'].flatMap(
    withCopy,
  )) {
    try {
      readVersioned(join(folder, name), {});
    } catch (error) {
      // Other errors are reported by the command that needs the file; `down --delete` does not need it.
      if (error instanceof UnknownFormat) {
        return error;
      }
    }
  }
  return undefined;
}

/** @throws UnknownFormat */
export function checkFormat(folder: string): void {
  const error = unknownFormat(folder);
  if (error !== undefined) {
    throw error;
  }
}
