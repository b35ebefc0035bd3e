import type { CommandInfo } from './command-info.ts';

/**
 * The script decides as the one for bash does. fish itself filters the candidates, and quotes the one that it inserts.
 */
export function fishScript(infos: readonly CommandInfo[]): string {
  const table = (name: string, words: (info: CommandInfo) => readonly string[]): string => {
    const cases = infos
      .filter((info) => words(info).length > 0)
      .map((info) => `        case '${info.path}'\n            printf '%s\\n' ${words(info).join(' ')}\n`);
    return `function __wherry_${name}\n    switch "$argv"\n${cases.join('')}    end\nend`;
  };
  return `# wherry's completion, made by "wherry completion"
${table('commands', ({ commands }) => commands)}
${table('flags', ({ flags }) => flags)}
${table('valued', ({ valueFlags }) => valueFlags)}
${table('kind', ({ argumentKind }) => (argumentKind === 'none' ? [] : [argumentKind]))}
function __wherry_names
    $argv -o 'jsonpath={range .items[*]}{.metadata.name}{"\\n"}{end}' 2>/dev/null | string match -rv '[[:cntrl:]]'
end
function __wherry_complete
    set -l words (commandline -opc)
    set -l current (commandline -ct)
    set -l program (string replace -r '^~/' $HOME/ -- $words[1])
    set -l subcommand
    set -l type
    set -l flag
    set -l scope
    for word in $words[2..-1]
        if set -q flag[1]
            contains -- $flag -n --namespace --kubeconfig --context; and set -a scope $flag $word
            set flag
        else if contains -- $word (__wherry_commands $subcommand)
            set -a subcommand $word
        else if string match -qr -- '^--(namespace|kubeconfig|context)=' $word
            set -a scope $word
        else if string match -q -- '-*' $word
            contains -- $word (__wherry_valued $subcommand); and set flag $word
        else if not set -q type[1]
            set type $word
        end
    end
    set -l commands (__wherry_commands $subcommand)
    set -l kind (__wherry_kind $subcommand)
    if string match -q -- '-*' "$current"
        __wherry_flags $subcommand
    else if contains -- "$flag" -n --namespace
        __wherry_names $program get namespaces $scope
    else if contains -- "$flag" -o --output
        printf '%s\\n' json yaml name wide jsonpath= custom-columns=
    else if set -q flag[1]
        __fish_complete_path "$current"
    else if set -q commands[1]
        printf '%s\\n' $commands
    else if test "$kind" = type; and set -q type[1]
        __wherry_names $program get $type $scope
    else if test "$kind" = type
        $program api-resources $scope -o name 2>/dev/null | string replace -r '[.].*' ''
    else if test "$kind" = target
        set -q type[1]; or __wherry_names $program get pods $scope
    else
        __fish_complete_path "$current"
    end
end
complete -c wherry -e
complete -c wherry -f -a '(__wherry_complete)'`;
}
