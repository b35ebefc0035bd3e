import { VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { authorize, disabledEndpoints, kubeletAccess } from './authorize.ts';

/** Authorizes one request against an API server that gives the same answer to every review. */
async function ask(request: string, allowed: boolean, caller = { name: 'ann', groups: ['staff'] }) {
  const reviews: string[] = [];
  const client = {
    async create(_resource, { spec: { resourceAttributes } }) {
      reviews.push(`${resourceAttributes.verb}:${resourceAttributes.subresource}`);
      return { status: { allowed } };
    },
  };
  const [method, url] = request.split(' ');
  const status = await authorize({ method, url }, caller, 'n1', kubeletAccess(client, new VirtualClock())).then(
    () => 200,
    (error) => error.status,
  );
  return { status, reviews: reviews.join(' ') };
}

it.each([
  ['GET /pods', 'get:pods get:proxy'],
  ['GET /runningpods/', 'get:pods get:proxy'],
  ['GET /healthz/ping', 'get:healthz get:proxy'],
  ['GET /configz', 'get:configz get:proxy'],
  ['GET /flagz', 'get:configz'],
  ['GET /statusz', 'get:statusz'],
  ['POST /stats/summary', 'create:stats'],
  ['GET /metrics/cadvisor', 'get:metrics'],
  ['GET /%6Detrics', 'get:metrics'],
  ['GET /%6Cogs/', 'get:log'],
  ['POST /checkpoint/default/web/c', 'create:checkpoint'],
  ['GET /spec', 'get:proxy'],
  ['GET /metricsx', 'get:proxy'],
  ['POST /exec/default/web/c', 'create:proxy'],
  ['GET /portForward/default/web?podAddressOnly=true', 'get:proxy'],
  ['HEAD /metrics', ':metrics'],
  ['OPTIONS /containerLogs/default/web/c', ':proxy'],
])('reviews %s as "%s"', async (request, reviews) => {
  expect(await ask(request, false)).toEqual({ status: 403, reviews });
});

it.each([
  ['visitor', 'kubeadm:cluster-admins'],
  ['kube-apiserver-kubelet-client', 'system:authenticated'],
  ['admin', 'system:masters'],
])('asks the API server about %s of %s', async (name, group) => {
  const caller = { name, groups: [group] };
  expect(await ask('GET /pods', false, caller)).toMatchObject({ status: 403 });
  expect(await ask('GET /pods', true, caller)).toEqual({ status: 200, reviews: 'get:pods' });
});

it.each([
  ['GET /portForward/default/web?port=1&podAddressOnly=true', ''],
  ['GET /portForward/default/web?port=1', 'get:proxy'],
  ['GET /exec/default/web/c?podAddressOnly=true', 'get:proxy'],
])('skips a superuser’s review only for a tunnel, which may lead to a webhook: %s', async (request, reviews) => {
  expect(await ask(request, true, { name: 'admin', groups: ['system:masters'] })).toEqual({ status: 200, reviews });
});

it.each([
  ['POST /pods', 405],
  ['DELETE /logs/', 405],
  ['PATCH /containerLogs/default/web/c', 405],
  ['PUT /exec/default/web/c', 405],
  ['DELETE /stats/summary', 405],
  ['POST /stats/summary', 200],
  ['POST /metrics', 200],
])('answers a permitted %s with %i', async (request, status) => {
  expect(await ask(request, true)).toMatchObject({ status });
});

it.each([
  ['enable-debugging-handlers', '/exec/a/b/c', 'Debug endpoints are disabled.'],
  ['enable-debugging-handlers', '/%63ontainerLogs/a/b/c', 'Debug endpoints are disabled.'],
  ['enable-debugging-handlers', '/metrics', undefined],
  ['enable-system-log-handler', '/logs/', 'logs endpoint is disabled.'],
  ['enable-system-log-handler', '/exec/a/b/c', undefined],
])('with --%s=false, %s is refused with %s', async (flag, url, message) => {
  const disabled = disabledEndpoints({
    'enable-debugging-handlers': true,
    'enable-system-log-handler': true,
    [flag]: false,
  });
  const access = { permit: async () => ({ allowed: true }) };
  const refusal = await authorize({ url }, { name: 'ann', groups: [] }, 'n1', access, disabled).catch((error) => error);
  expect(refusal?.message).toBe(message);
});

it.each([true, false])('--authentication-token-webhook=%s decides whether tokens count', async (isOn) => {
  const client = { create: async () => ({ status: { authenticated: true, user: { username: 'ann' } } }) };
  const access = kubeletAccess(client, new VirtualClock(), { 'authentication-token-webhook': isOn });
  expect((await access.authenticate('token'))?.name).toBe(isOn ? 'ann' : undefined);
});
