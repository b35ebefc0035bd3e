// Upstream: pkg/controller/bootstrap/tokencleaner.go and bootstrapsigner.go.

import { ignoreErrors, isConflict, isNotFound, resources } from '@wherry/api';
import { pick } from '@wherry/formats';
import { detachedSignature } from '@wherry/pki';
import type { ControllerContext } from '../../runtime/context.ts';
import { expiresInMs, planSignatures, TOKEN_TYPE } from './plan.ts';
import { TOKEN_EXPIRY } from './waits.ts';

const NAMESPACE = 'kube-system';
const CLUSTER_INFO = 'kube-public/cluster-info';

const decode = (text: string): string => Buffer.from(text, 'base64').toString('utf8');

/** Deletes bootstrap tokens that have expired. */
export function startTokenCleaner(context: ControllerContext): void {
  const { caches, clock, controller } = context;
  const secrets = caches.of(resources.secrets);
  controller.watch(secrets, ({ key, object }) => (object.metadata.namespace === NAMESPACE ? [key] : []));
  controller.run([secrets], async (key, sync) => {
    const secret = secrets.get(key);
    const leftMs = secret === undefined ? undefined : expiresInMs(secret, decode, clock.now());
    if (secret === undefined || leftMs === undefined) {
      return undefined;
    }
    if (leftMs > 0) {
      return { requeueAfterMs: leftMs, waitsFor: TOKEN_EXPIRY };
    }
    const preconditions = pick(secret.metadata, 'uid', 'resourceVersion');
    await sync.delete(resources.secrets, secret, { preconditions }).catch(ignoreErrors(isNotFound, isConflict));
    sync.logPlan([secret], 'the token has expired');
    return undefined;
  });
}

/** Signs the cluster-info ConfigMap with each bootstrap token that allows signing. The queue has a single key. */
export function startBootstrapSigner(context: ControllerContext): void {
  const { caches, clock, controller } = context;
  const secrets = caches.of(resources.secrets);
  const configMaps = caches.of(resources.configmaps);
  controller.watch(secrets, ({ object }) =>
    object.metadata.namespace === NAMESPACE && object.type === TOKEN_TYPE ? [CLUSTER_INFO] : [],
  );
  controller.watch(configMaps, ({ key }) => (key === CLUSTER_INFO ? [key] : []));
  controller.run([secrets, configMaps], async (key, sync) => {
    const info = configMaps.get(key);
    if (info === undefined) {
      return undefined;
    }
    const tokens = secrets.list().filter(({ metadata }) => metadata.namespace === NAMESPACE);
    const tools = { decode, sign: detachedSignature };
    const { data, requeueAfterMs } = planSignatures(info.data ?? {}, tokens, tools, clock.now());
    if (data !== undefined) {
      // If the ConfigMap was deleted or changed, the watch event requeues it.
      await sync.update(resources.configmaps, { ...info, data }).catch(ignoreErrors(isNotFound, isConflict));
      sync.logPlan([info], 'bootstrap tokens or cluster-info changed');
    }
    return { requeueAfterMs };
  });
}
