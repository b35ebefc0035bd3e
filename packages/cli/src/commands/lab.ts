import type { CommandDefinition, Context } from '@wherry/clusters/home';
import * as commands from '@wherry/clusters/lab-commands';
import { chooseCluster } from '../clusters/select.ts';
import { challengeCommands } from './challenge.ts';

function labHost(context: Context): commands.LabHost {
  return {
    context,
    labContext: async () => (await import('../clusters/for-lab.ts')).labContext(context),
    choose: (command, inner) => chooseCluster(context, command, inner),
    addChallenges: (lab) => challengeCommands(lab, context),
  };
}

export const labCommands: CommandDefinition = (parent, context) => commands.labCommands(parent, labHost(context));

export const consoleCommand: CommandDefinition = (parent, context) => commands.consoleCommand(parent, labHost(context));
