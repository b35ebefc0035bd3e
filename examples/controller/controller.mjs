// The loop of a small controller: two informers, and a queue that reconciles one Account at a time.
import { EventEmitter } from 'node:events';
import { CoreV1Api, CustomObjectsApi, makeInformer } from '@kubernetes/client-node';

const namespace = 'default';
const ACCOUNTS = { group: 'example.com', version: 'v1', namespace, plural: 'accounts' };
const RETRY_MS = 500;

/** @returns the controller, which emits `reconciled` with the Account after each attempt */
export async function startController(config, reconcile) {
  const core = config.makeApiClient(CoreV1Api);
  const custom = config.makeApiClient(CustomObjectsApi);
  const accounts = makeInformer(config, `/apis/example.com/v1/namespaces/${namespace}/accounts`, () =>
    custom.listNamespacedCustomObject(ACCOUNTS),
  );
  const secrets = makeInformer(config, `/api/v1/namespaces/${namespace}/secrets`, () =>
    core.listNamespacedSecret({ namespace }),
  );
  const api = {
    cachedSecrets: (account) => secrets.list().filter(({ metadata }) => metadata.labels?.account === account),
    createSecret: (body) => core.createNamespacedSecret({ namespace, body }),
    deleteSecrets: (labelSelector) => core.deleteCollectionNamespacedSecret({ namespace, labelSelector }),
    setFinalizers: (account, finalizers) => {
      const body = { ...account, metadata: { ...account.metadata, finalizers } };
      return custom.replaceNamespacedCustomObject({ ...ACCOUNTS, name: account.metadata.name, body });
    },
  };

  const controller = new EventEmitter();
  let isStopped = false;
  let queue = Promise.resolve();
  const work = async (name) => {
    const account = accounts.get(name, namespace);
    if (account === undefined || isStopped) {
      return;
    }
    try {
      await reconcile(account, api);
    } catch (error) {
      console.error(`cannot reconcile ${name}: ${error.code ?? error.message}`);
      setTimeout(() => enqueue(name), RETRY_MS);
    }
    controller.emit('reconciled', account);
  };
  const enqueue = (name) => {
    queue = queue.then(() => work(name));
  };
  accounts.on('change', ({ metadata }) => enqueue(metadata.name));
  for (const informer of [secrets, accounts]) {
    informer.on('error', () => setTimeout(() => isStopped || informer.start(), RETRY_MS));
    await informer.start();
  }
  controller.stop = async () => {
    isStopped = true;
    await Promise.all([queue, accounts.stop(), secrets.stop()]);
  };
  return controller;
}
