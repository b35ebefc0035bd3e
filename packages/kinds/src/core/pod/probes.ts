// Upstream: pkg/apis/core/validation/validation.go, validateProbe, validateLifecycle.
import type { HTTPGetAction, Lifecycle, LifecycleHandler, PodSpec, Probe, SleepAction } from '@wherry/api';
import { type ErrorList, forbidden, invalid, notSupported, required } from '../../validation/errors.ts';
import {
  validateNonNegative,
  validatePortNumberOrName,
  validateRequired,
  validateSupported,
  validateWith,
} from '../../validation/fields.ts';
import { httpHeaderName } from '../../validation/names.ts';

export interface Probes {
  readonly livenessProbe?: Probe;
  readonly readinessProbe?: Probe;
  readonly startupProbe?: Probe;
}

const schemes = ['HTTP', 'HTTPS'];
const windowsSignals = ['SIGKILL', 'SIGTERM'];
const linuxSignals = [
  ...'ABRT ALRM BUS CHLD CLD CONT FPE HUP ILL INT IO IOT KILL PIPE POLL PROF PWR QUIT SEGV STKFLT'.split(' '),
  ...'STOP SYS TERM TRAP TSTP TTIN TTOU URG USR1 USR2 VTALRM WINCH XCPU XFSZ RTMIN RTMAX'.split(' '),
  ...Array.from({ length: 15 }, (_, index) => `RTMIN+${index + 1}`),
  ...Array.from({ length: 14 }, (_, index) => `RTMAX-${index + 1}`),
]
  .map((name) => `SIG${name}`)
  .sort();

/** The handler of a probe or lifecycle hook: exactly one field is set. */
type Handler = Pick<Probe, 'exec' | 'httpGet' | 'tcpSocket' | 'grpc'> & Pick<LifecycleHandler, 'sleep'>;

export function validateProbes(errors: ErrorList, container: Probes, path: string): void {
  const { livenessProbe, readinessProbe, startupProbe } = container;
  if (livenessProbe !== undefined) {
    validateLivenessOrStartupProbe(errors, livenessProbe, `${path}.livenessProbe`);
  }
  if (readinessProbe !== undefined) {
    validateProbe(errors, readinessProbe, `${path}.readinessProbe`);
    if (readinessProbe.terminationGracePeriodSeconds !== undefined) {
      errors.push(
        invalid(
          `${path}.readinessProbe.terminationGracePeriodSeconds`,
          readinessProbe.terminationGracePeriodSeconds,
          'must not be set for readinessProbes',
        ),
      );
    }
  }
  if (startupProbe !== undefined) {
    validateLivenessOrStartupProbe(errors, startupProbe, `${path}.startupProbe`);
  }
}

export function validateLifecycle(errors: ErrorList, lifecycle: Lifecycle, spec: PodSpec, path: string): void {
  // A hook may not sleep longer than the grace period, after which it would be killed.
  const graceSeconds = spec.terminationGracePeriodSeconds;
  for (const hook of ['postStart', 'preStop'] as const) {
    const handler = lifecycle[hook];
    if (handler !== undefined) {
      validateHandler(errors, handler, graceSeconds, `${path}.${hook}`);
    }
  }
  if (lifecycle.stopSignal !== undefined) {
    validateStopSignal(errors, lifecycle.stopSignal, spec.os?.name, `${path}.stopSignal`);
  }
}

/** The valid signals depend on the operating system, so `stopSignal` requires `spec.os.name`. */
function validateStopSignal(errors: ErrorList, signal: string, system: string | undefined, path: string): void {
  if (system === undefined) {
    errors.push(forbidden(path, 'may not be set for containers with empty `spec.os.name`'));
  } else {
    validateSupported(errors, signal, system === 'windows' ? windowsSignals : linuxSignals, path);
  }
}

function validateLivenessOrStartupProbe(errors: ErrorList, probe: Probe, path: string): void {
  validateProbe(errors, probe, path);
  if ((probe.successThreshold ?? 1) !== 1) {
    errors.push(invalid(`${path}.successThreshold`, probe.successThreshold, 'must be 1'));
  }
}

function validateProbe(errors: ErrorList, probe: Probe, path: string): void {
  validateHandler(errors, probe, undefined, path);
  validateNonNegative(errors, probe.initialDelaySeconds, `${path}.initialDelaySeconds`);
  validateNonNegative(errors, probe.timeoutSeconds, `${path}.timeoutSeconds`);
  validateNonNegative(errors, probe.periodSeconds, `${path}.periodSeconds`);
  validateNonNegative(errors, probe.successThreshold, `${path}.successThreshold`);
  validateNonNegative(errors, probe.failureThreshold, `${path}.failureThreshold`);
  const grace = probe.terminationGracePeriodSeconds;
  if (grace !== undefined && grace <= 0) {
    errors.push(invalid(`${path}.terminationGracePeriodSeconds`, grace, 'must be greater than 0'));
  }
}

function validateHandler(
  errors: ErrorList,
  handler: Handler,
  graceSeconds: number | bigint | undefined,
  path: string,
): void {
  let count = 0;
  const isFirst = (name: keyof Handler): boolean => {
    if (handler[name] === undefined) {
      return false;
    }
    count++;
    if (count === 1) {
      return true;
    }
    errors.push(forbidden(`${path}.${name}`, 'may not specify more than 1 handler type'));
    return false;
  };
  if (isFirst('exec') && (handler.exec?.command ?? []).length === 0) {
    errors.push(required(`${path}.exec.command`));
  }
  if (isFirst('httpGet') && handler.httpGet !== undefined) {
    validateHttpGet(errors, handler.httpGet, `${path}.httpGet`);
  }
  if (isFirst('tcpSocket')) {
    validatePortNumberOrName(errors, handler.tcpSocket?.port, `${path}.tcpSocket.port`);
  }
  if (isFirst('grpc')) {
    validatePortNumberOrName(errors, handler.grpc?.port, `${path}.grpc.port`);
  }
  if (isFirst('sleep') && handler.sleep !== undefined) {
    validateSleep(errors, handler.sleep, graceSeconds, `${path}.sleep`);
  }
  if (count === 0) {
    errors.push(required(path, 'must specify a handler type'));
  }
}

function validateHttpGet(errors: ErrorList, action: HTTPGetAction, path: string): void {
  validateRequired(errors, action.path, `${path}.path`);
  validatePortNumberOrName(errors, action.port, `${path}.port`);
  const scheme = action.scheme ?? '';
  if (!schemes.includes(scheme)) {
    errors.push(notSupported(`${path}.scheme`, scheme, schemes));
  }
  for (const header of action.httpHeaders ?? []) {
    validateWith(errors, httpHeaderName, header.name, `${path}.httpHeaders`);
  }
}

function validateSleep(
  errors: ErrorList,
  sleep: SleepAction,
  graceSeconds: number | bigint | undefined,
  path: string,
): void {
  if (graceSeconds === undefined || (sleep.seconds >= 0 && sleep.seconds <= graceSeconds)) {
    return;
  }
  const detail = `must be non-negative and less than terminationGracePeriodSeconds (${graceSeconds})`;
  errors.push(invalid(path, sleep.seconds, detail));
}
