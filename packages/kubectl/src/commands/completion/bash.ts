import type { CommandInfo } from './command-info.ts';

export function bashScript(infos: readonly CommandInfo[]): string {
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
  local program=\${COMP_WORDS[0]} subcommand='' type='' word options='' skip='' scope=()
  local at
  COMPREPLY=()
  for ((at = 1; at < COMP_CWORD; at++)); do
    word=\${COMP_WORDS[at]}
    # bash splits --flag=value into three words.
    if [[ -n $skip && $word == = ]]; then continue
    elif [[ -n $skip ]]; then
      case $skip in
        -n|--namespace|--kubeconfig|--context) scope+=("$skip" "$word") ;;
      esac
      skip=''
    elif [[ " $(__wherry_commands "$subcommand") " == *" $word "* ]]; then subcommand=\${subcommand:+$subcommand }$word
    elif [[ $word == -* ]]; then
      [[ " $(__wherry_valued "$subcommand") " == *" $word "* ]] && skip=$word
    elif [[ -z $type ]]; then type=$word
    fi
  done
  if [[ $current == -* ]]; then options=$(__wherry_flags "$subcommand")
  elif [[ -n $skip ]]; then
    case $skip in
      -n|--namespace) options=$("$program" get namespaces "\${scope[@]}" -o jsonpath='{.items[*].metadata.name}' 2>/dev/null) ;;
      -o|--output) options='json yaml name wide jsonpath= custom-columns=' ;;
      *) compopt -o default 2>/dev/null; return ;;
    esac
  elif [[ -n $(__wherry_commands "$subcommand") ]]; then options=$(__wherry_commands "$subcommand")
  else
    case $(__wherry_kind "$subcommand") in
      type)
        if [[ -z $type ]]; then options=$("$program" api-resources "\${scope[@]}" -o name 2>/dev/null | sed 's/[.].*//')
        else options=$("$program" get "$type" "\${scope[@]}" -o jsonpath='{.items[*].metadata.name}' 2>/dev/null)
        fi ;;
      target)
        [[ -z $type ]] && options=$("$program" get pods "\${scope[@]}" -o jsonpath='{.items[*].metadata.name}' 2>/dev/null) ;;
      *) compopt -o default 2>/dev/null; return ;;
    esac
  fi
  # Not compgen -W, which would run a $(...) in the name of an object.
  while read -r word; do
    [[ -n $word && $word == "$current"* ]] || continue
    [[ $word == *[^A-Za-z0-9_.:=/@-]* ]] && word=$(LC_ALL=C printf %q "$word")
    COMPREPLY+=("$word")
  done < <(printf '%s\\n' "$options" | tr ' ' '\\n')
}
complete -F __wherry_complete wherry ./wherry
`.trimEnd();
}
