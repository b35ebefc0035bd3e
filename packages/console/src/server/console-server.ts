import type { FastifyInstance } from 'fastify';
import { Refused } from '../cluster/console-host.ts';
import type { Monitor } from '../monitor/monitor.ts';
import { consoleApi } from './console-api.ts';
import { guardedServer, sendLabPage } from './guarded-server.ts';

/** The bundle of packages/console/page. */
export interface PageFiles {
  readonly script: string;
  readonly style: string;
}

const html = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>Wherry console</title>
<link rel="stylesheet" href="page.css">
<script type="module" src="page.js"></script>
</head>
<body><noscript>The console needs JavaScript.</noscript></body>
</html>
`;

/** Serves the page, and `consoleApi` below `api/`. */
export function consoleServer(token: string, monitor: Monitor, page: PageFiles): FastifyInstance {
  const { experiments } = monitor;
  const api = consoleApi(monitor);
  const below = (url: string) => url.slice(`/${token}/api/`.length);
  return guardedServer(token, (app) => {
    app.get('/', (_, reply) => reply.type('text/html; charset=utf-8').send(html));
    app.get('/page.js', (_, reply) => reply.type('text/javascript; charset=utf-8').send(page.script));
    app.get('/page.css', (_, reply) => reply.type('text/css; charset=utf-8').send(page.style));
    app.get('/report', (_, reply) => {
      if (experiments.report === undefined) {
        throw new Refused(404, 'No experiment has ended yet.');
      }
      // The sandbox gives the report an origin of its own, which the guard refuses.
      return sendLabPage(
        reply,
        experiments.report,
        'sandbox allow-scripts allow-popups allow-popups-to-escape-sandbox',
      );
    });
    app.get('/api/*', ({ url }) => api.get(below(url)));
    app.post('/api/*', ({ url, body }) => api.post(below(url), body));
  });
}
