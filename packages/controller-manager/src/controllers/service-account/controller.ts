// Upstream: pkg/controller/serviceaccount/serviceaccounts_controller.go.
import { ignoreErrors, isAlreadyExists, isNamespaceTerminating, resources } from '@wherry/api';
import type { ControllerContext } from '../../runtime/context.ts';
import { DEFAULT_ACCOUNT, planServiceAccount } from './plan.ts';

/** Ensures the default ServiceAccount in every namespace. Keys are namespace names. */
export function startServiceAccounts(context: ControllerContext): void {
  const { caches, controller } = context;
  const namespaces = caches.of(resources.namespaces);
  const accounts = caches.of(resources.serviceaccounts);
  controller.watchPrimary(namespaces);
  controller.watch(accounts, ({ kind, object }) =>
    kind === 'deleted' && object.metadata.name === DEFAULT_ACCOUNT ? [object.metadata.namespace] : [],
  );
  controller.run([namespaces, accounts], async (name, sync) => {
    const namespace = namespaces.get(name);
    if (namespace === undefined) {
      return undefined;
    }
    const account = planServiceAccount(namespace, accounts.get(`${name}/${DEFAULT_ACCOUNT}`));
    if (account === undefined) {
      return undefined;
    }
    await sync.create(resources.serviceaccounts, account).catch(ignoreErrors(isAlreadyExists, isNamespaceTerminating));
    sync.logPlan([namespace], 'the namespace has no default account');
    return undefined;
  });
}
