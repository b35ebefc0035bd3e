// Upstream: k8s.io/apiserver/pkg/server/dynamiccertificates.
import { readFileSync } from 'node:fs';
import { messageOf } from '@wherry/formats';
import { pause } from '../clock/clock.ts';
import type { Host } from './run-daemon.ts';

/** Files are polled, since a user's inotify instances may be used up. */
const POLL_MS = 1_000;

/** Files that only make sense together, such as a certificate and its key. */
export interface FollowedFiles {
  /** Upstream's name of their purpose, for example `serving-cert`. */
  readonly purpose: string;
  readonly paths: readonly string[];
  /** Their contents when they were first read. */
  readonly texts: readonly string[];
  /** @throws Error if the new contents cannot be used */
  apply(texts: readonly string[]): void;
}

/** Applies each change until the scope closes. A missing or invalid file is logged once, and changes nothing. */
export function followFiles(
  files: FollowedFiles,
  { clock, logger, scope }: Pick<Host, 'clock' | 'logger' | 'scope'>,
): void {
  const name = [files.purpose, ...files.paths].join('::');
  let applied = files.texts;
  let problem: string | undefined;
  scope.run(name, async (signal) => {
    while (await pause(clock, POLL_MS, signal)) {
      try {
        const texts = files.paths.map((path) => readFileSync(path, 'utf8'));
        if (texts.some((text, index) => text !== applied[index])) {
          files.apply(texts);
          applied = texts;
          logger.info({ name }, 'loaded changed certificate files');
        }
        problem = undefined;
      } catch (error) {
        if (messageOf(error) === problem) continue;
        problem = messageOf(error);
        logger.warn({ name, err: error }, 'cannot reload certificate files; the previous ones stay in force');
      }
    }
  });
}
