import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { resourcePrefix } from '../../container/record.ts';
import type { Endpoint } from '../../engine/endpoint.ts';
import { runProgram } from '../../host/run-program.ts';
import { composeFileOf } from './files.ts';

const candidates = [['docker', 'compose'], ['docker-compose']] as const;

/**
 * @returns the words that run Compose: Docker's plugin, or the program of its own
 * @throws Failure if there is neither
 */
export async function findCompose(context: Context): Promise<readonly [string, ...string[]]> {
  const problems: string[] = [];
  for (const words of candidates) {
    const [program, ...args] = words;
    try {
      const version = (await runProgram(program, [...args, 'version', '--short'], context)).trim();
      // Some builds, such as conda-forge's, tell no number.
      if (!version.startsWith('1.')) {
        return words;
      }
      problems.push(`"${words.join(' ')}" has version ${version}`);
    } catch (error) {
      context.signal.throwIfAborted();
      problems.push(describeError(error).split('\n')[0] ?? '');
    }
  }
  throw new Failure(
    `--compose needs Docker Compose 2 or later, as "docker compose" or "docker-compose": see https://docs.docker.com/compose/install/\n${problems.join('\n')}`,
  );
}

/** Creates the missing containers of a project, and starts none. */
export async function createContainers(context: Context, layout: ClusterLayout, engine: Endpoint): Promise<void> {
  const [program, ...args] = await findCompose(context);
  const target = engine.context === undefined ? { DOCKER_HOST: engine.host } : { DOCKER_CONTEXT: engine.context };
  const project = ['--project-name', resourcePrefix(layout), '--file', composeFileOf(layout)];
  // Ctrl-C must not end it halfway: the engine would make a container after the removal has looked for them.
  const options = { environment: { ...context.environment, ...target }, detached: true } as const;
  await runProgram(program, [...args, ...project, 'create', '--no-recreate'], options);
}
