import type { Command } from 'commander';
import { CommandError } from '../../errors/command-error.ts';

/** What the script needs to know about one command, identified by its path such as `rollout status`. */
interface CommandInfo {
  readonly path: string;
  readonly commands: readonly string[];
  readonly flags: readonly string[];
  /** Flags that take the next argument as their value. */
  readonly valueFlags: readonly string[];
  /** What its arguments are: `type` is a resource type followed by names, `target` is a pod. */
  readonly argumentKind: 'type' | 'target' | 'none';
}

/**
 * Generates the completion script from the registered commands.
 * @throws CommandError for an unknown shell
 */
export function completionScript(program: Command, shell: string): string {
  if (shell !== 'bash' && shell !== 'zsh') throw new CommandError(`Unsupported shell type "${shell}".`);
  const infos = describeCommands(program, '');
  const bash = bashScript(infos);
  return shell === 'bash'
    ? bash
    : `autoload -U +X compinit && compinit\nautoload -U +X bashcompinit && bashcompinit\n${bash}`;
}

export function describeCommands(command: Command, path: string): readonly CommandInfo[] {
  const children = command.commands;
  const [first] = command.registeredArguments;
  const visible = command.options.filter(({ hidden }) => !hidden);
  const self: CommandInfo = {
    path,
    commands: children.map((child) => child.name()),
    flags: [...visible.flatMap(({ short, long }) => [long, short]), '--help'].filter(
      (flag) => flag !== undefined && flag !== null,
    ),
    valueFlags: visible
      .filter(({ required }) => required)
      .flatMap(({ short, long }) => [long, short])
      .filter((flag) => flag !== undefined && flag !== null),
    argumentKind: first?.name() === 'type' ? 'type' : first?.name() === 'target' ? 'target' : 'none',
  };
  return [self, ...children.flatMap((child) => describeCommands(child, `${path} ${child.name()}`.trim()))];
}

function bashScript(infos: readonly CommandInfo[]): string {
  const cases = (value: (info: CommandInfo) => string): string =>
    infos
      .filter((info) => value(info) !== '')
      .map((info) => `    '${info.path}') echo '${value(info)}' ;;`)
      .join('\n');
  return `# wherry's completion, made by "wherry completion"
__wherry_commands() {
  case "$1" in
${cases(({ commands }) => commands.join(' '))}
  esac
}
__wherry_flags() {
  case "$1" in
${cases(({ flags }) => flags.join(' '))}
  esac
}
__wherry_valued() {
  case "$1" in
${cases(({ valueFlags }) => valueFlags.join(' '))}
  esac
}
__wherry_kind() {
  case "$1" in
${cases(({ argumentKind }) => (argumentKind === 'none' ? '' : argumentKind))}
  esac
}
__wherry_complete() {
  local current=\${COMP_WORDS[COMP_CWORD]} previous=\${COMP_WORDS[COMP_CWORD-1]}
  local program=\${COMP_WORDS[0]} path='' type='' word options='' skip='' scope=()
  local at
  COMPREPLY=()
  for ((at = 1; at < COMP_CWORD; at++)); do
    word=\${COMP_WORDS[at]}
    if [[ -n $skip ]]; then
      case $skip in
        -n|--namespace|--kubeconfig|--context) scope+=("$skip" "$word") ;;
      esac
      skip=''
    elif [[ " $(__wherry_commands "$path") " == *" $word "* ]]; then path=\${path:+$path }$word
    elif [[ $word == -* ]]; then
      [[ " $(__wherry_valued "$path") " == *" $word "* ]] && skip=$word
    elif [[ -z $type ]]; then type=$word
    fi
  done
  if [[ $current == -* ]]; then options=$(__wherry_flags "$path")
  elif [[ -n $skip ]]; then
    case $skip in
      -n|--namespace) options=$("$program" get namespaces -o jsonpath='{.items[*].metadata.name}' 2>/dev/null) ;;
      -o|--output) options='json yaml name wide jsonpath= custom-columns=' ;;
      *) compopt -o default 2>/dev/null; return ;;
    esac
  elif [[ -n $(__wherry_commands "$path") ]]; then options=$(__wherry_commands "$path")
  else
    case $(__wherry_kind "$path") in
      type)
        if [[ -z $type ]]; then options=$("$program" api-resources "\${scope[@]}" -o name 2>/dev/null | sed 's/[.].*//')
        else options=$("$program" get "$type" "\${scope[@]}" -o jsonpath='{.items[*].metadata.name}' 2>/dev/null)
        fi ;;
      target)
        [[ -z $type ]] && options=$("$program" get pods "\${scope[@]}" -o jsonpath='{.items[*].metadata.name}' 2>/dev/null) ;;
      *) compopt -o default 2>/dev/null; return ;;
    esac
  fi
  COMPREPLY=($(compgen -W "$options" -- "$current"))
}
complete -F __wherry_complete wherry ./wherry
`.trimEnd();
}
