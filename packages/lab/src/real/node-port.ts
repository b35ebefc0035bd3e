import { get } from 'node:http';
import type { Visit } from '../load/traffic.ts';

const ANSWER_CHARACTERS_MAX = 200;

/** Each request has a new connection, so that each is load-balanced again. */
export function httpVisit(url: () => string): Visit {
  return (signal) =>
    new Promise((resolve) => {
      const request = get(url(), { agent: false, signal }, (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (chunk: string) => {
          text = (text + chunk).slice(0, ANSWER_CHARACTERS_MAX);
        });
        response.on('close', () => resolve(response.complete && response.statusCode === 200 ? text : undefined));
      });
      request.on('error', () => resolve(undefined));
    });
}
