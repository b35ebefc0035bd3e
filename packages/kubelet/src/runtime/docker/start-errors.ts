// Some containers that containerd creates and runc then fails to start, Docker refuses to create. Their pod would wait
// forever, where upstream's fails. So the engine gets a container that cannot start, with runc's error in a label.
import type { ContainerCreateOptions } from 'dockerode';
import type { ContainerSpec } from '../runtime.ts';

export const START_ERROR_LABEL = 'io.wherry.start-error';

const TASK_PREFIX = 'failed to create containerd task: failed to create shim task: ';

function runcError(cause: string): string {
  return `${TASK_PREFIX}OCI runtime create failed: runc create failed: ${cause}: unknown`;
}

/** The start error that the spec alone shows. Docker would take an empty command for none, and run the arguments. */
export function foreseenStartError({
  command,
  workingDir,
}: Pick<ContainerSpec, 'command' | 'workingDir'>): string | undefined {
  if (workingDir && !workingDir.startsWith('/')) {
    return runcError('Cwd must be an absolute path');
  }
  if (command?.[0] !== '') {
    return undefined;
  }
  return runcError('unable to start container process: exec: "": executable file not found in $PATH');
}

/** The start error for a create call that failed because a file of the image is in the way of the working directory. */
export function startErrorOfRefusal(refusal: string, workingDir = ''): string | undefined {
  if (!/mkdir.* not a directory/.test(refusal)) {
    return undefined;
  }
  return runcError(
    `unable to start container process: error during container init: mkdir ${workingDir}: not a directory`,
  );
}

/** The same container, with a command that cannot be executed. */
export function unstartable(options: ContainerCreateOptions, startError: string): ContainerCreateOptions {
  const Labels = { ...options.Labels, [START_ERROR_LABEL]: startError };
  return { ...options, Entrypoint: ['/'], WorkingDir: '/', Labels };
}

/** Rewords Docker's start error as containerd has it. */
export function cleanStartError(message: string): string {
  return message.replace(
    /^(failed to create task for container: )?(failed to create shim task: )?(?=OCI runtime create failed: )/,
    TASK_PREFIX,
  );
}
