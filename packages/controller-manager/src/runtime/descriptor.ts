// Upstream: ControllerDescriptor in cmd/kube-controller-manager/app/controller_descriptor.go.
import type { RequestLimit } from '@wherry/client';
import type { WaitName } from '@wherry/daemon';
import { assert, type GateName } from '@wherry/formats';
import type { StartController } from './context.ts';
import type { ControllerSettings } from './controller.ts';

/** The `account` of a controller that acts as the manager itself, as the one that issues tokens does upstream too. */
export const AS_MANAGER = Symbol('as the manager');

/** What the manager knows of a controller. Its flag, its client and its work queue follow from this. */
export interface ControllerDescriptor<Name extends string = string, Flag extends string = string>
  extends Pick<ControllerSettings, 'retries' | 'words'> {
  /** Upstream's name in `--controllers`. The log and the health checks use it too. */
  readonly name: Name;
  readonly start: StartController;
  /** The other names that upstream's `--controllers` accepts. */
  readonly aliases?: readonly string[];
  /**
   * The ServiceAccount in kube-system as which the controller acts with `--use-service-account-credentials`. It needs
   * the role `system:controller:<account>` in packages/kinds/src/rbac/bootstrap, and must send no request beyond that.
   */
  readonly account: string | typeof AS_MANAGER;
  /** The controller runs only when `--controllers` names it. */
  readonly isDisabledByDefault?: boolean;
  readonly requiredGate?: GateName;
  /** While this gate is on, the controller never plans from a cache that lacks what it has created or updated. */
  readonly consistencyGate?: GateName;
  /**
   * How many clients upstream makes for the controller. It reads the account for each before any controller starts.
   * @default 1
   */
  readonly clientCount?: number;
  /** Upstream's constructor of the controller sends a request, so no controller starts before this one has its token. */
  readonly needsTokenToStart?: boolean;
  /** These factors multiply `--kube-api-qps` and `--kube-api-burst` for the controller's client. */
  readonly limitFactors?: RequestLimit;
  /** The declaration under which a wait for that limit is logged, if it is not that of every client. */
  readonly limitWait?: WaitName;
  /** A fixed number of workers, one by default, or the flag that sets it. `subject` names the keys in its help. */
  readonly workers?: number | { readonly flag: Flag; readonly default: number; readonly subject: string };
}

/** The result keeps the names of the controller and of its flag as literal types. */
export function defineController<const Name extends string, const Flag extends string = never>(
  name: Name,
  start: StartController,
  facts: Omit<ControllerDescriptor<Name, Flag>, 'name' | 'start'>,
): ControllerDescriptor<Name, NoInfer<Flag>> {
  // Programs are bundled without a check of their types.
  assert(facts.account !== undefined, () => `${name} must name its account`);
  return { name, start, ...facts };
}
