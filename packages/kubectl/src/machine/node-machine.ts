// Loaded on every start of `wherry`, so whatever can wait is imported when it is needed.

import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Machine } from '../command-line/machine.ts';
import { readFlagFile } from '../command-line/read-file.ts';
import { goTemplate } from './installed-programs.ts';

export const nodeMachine: Machine = {
  outcome: process,
  connect: async (context, flags) => (await import('./connect.ts')).connect(context, flags),
  readFile: readFlagFile,
  filesIn(path) {
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true) {
      return undefined;
    }
    const files = readdirSync(path, { withFileTypes: true }).filter((entry) => entry.isFile());
    return files.map(({ name }) => ({ name, path: join(path, name) }));
  },
  readSource: async (...args) => (await import('./manifest-files.ts')).readSource(...args),
  readStdin: async () => (await import('node:stream/consumers')).buffer(process.stdin),
  async readLine() {
    const { createInterface } = await import('node:readline');
    for await (const line of createInterface({ input: process.stdin })) {
      return line;
    }
    return undefined;
  },
  goTemplate,
  openEditedFile: async (context, name) => (await import('./editor.ts')).openEditedFile(context, name),
  streamContainer: async (session, request) =>
    (await import('./container-streams.ts')).streamContainer(session, request),
  externalDiff: async (commandLine, comparisons) =>
    (await import('./external-diff.ts')).externalDiff(commandLine, comparisons),
};
