// Upstream: pkg/controller/serviceaccount/serviceaccounts_controller.go.
import { isAlreadyExists, isNamespaceTerminating, resources } from '@wherry/api';
import type { ControllerContext } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { DEFAULT_ACCOUNT, planServiceAccount } from './plan.ts';

/** Ensures the default ServiceAccount in every namespace. Keys are namespace names. */
export function startServiceAccounts(context: ControllerContext): void {
  const { client, caches } = context;
  const namespaces = caches.of(resources.namespaces);
  const accounts = caches.of(resources.serviceaccounts);
  const controller = new Controller(context, 'serviceaccount-controller');
  controller.watchPrimary(namespaces);
  controller.watch(accounts, ({ kind, object }) =>
    kind === 'deleted' && object.metadata.name === DEFAULT_ACCOUNT ? [object.metadata.namespace] : [],
  );
  controller.run(1, [namespaces, accounts], async (name, signal) => {
    const namespace = namespaces.get(name);
    if (namespace === undefined) return undefined;
    const account = planServiceAccount(namespace, accounts.get(`${name}/${DEFAULT_ACCOUNT}`));
    if (account === undefined) return undefined;
    try {
      const created = await client.create(resources.serviceaccounts, account, { signal });
      const { resourceVersion } = created.metadata;
      controller.ownWrites.wrote(name, accounts, resourceVersion);
      const key = `serviceaccounts/${name}/${DEFAULT_ACCOUNT}`;
      controller.logPlan(name, [namespace], 'the namespace has no default account', [
        { verb: 'create', key, resourceVersion },
      ]);
    } catch (error) {
      if (!isAlreadyExists(error) && !isNamespaceTerminating(error)) throw error;
    }
    return undefined;
  });
}
