// biome-ignore-all lint/suspicious/noTemplateCurlyInString: they are the shell's

/** Each with what BusyBox 1.35 prints, and its exit code. */
export const scripts: readonly (readonly [script: string, result: string])[] = [
  ['echo hi; exit 3', 'hi\n=3'],
  [String.raw`printf '[%s]' 'b c'"d e"f b\ c \' "\"\\\$\n" '' b#c # d`, String.raw`[b cd ef][b c][']["\$\n][][b#c]=0`],
  [
    'printf "[%s]" $COLOUR "$COLOUR" $NONE "$NONE" "^x$" {.items[*]}',
    '[dark][green][dark green][][^x$][{.items[*]}]=0',
  ],
  ['echo ${NONE:-a b} ${#COLOUR} ${COLOUR%% *} ${COLOUR#*r} ${COLOUR:+set}', 'a b 10 dark k green set\n=0'],
  ['i=0; while [ $i -lt 3 ]; do echo -n $i; i=$((i + 1)); done', '012=0'],
  ['for i in $(seq 1 9); do [ $i = 2 ] && continue; [ $i = 4 ] && break; echo $i; done', '1\n3\n=0'],
  [
    'until test -f ok; do echo waiting; touch ok; done; rm ok; cat ok',
    "waiting\ncat: can't open 'ok': No such file or directory\n=1",
  ],
  ['if false; then echo a; elif [[ -n "$COLOUR" && 1 -le 2 ]]; then echo b; else echo c; fi', 'b\n=0'],
  ['case web-0 in *-1) echo one;; db|*-[0-9]) echo first;; esac', 'first\n=0'],
  ['f() { local a=$1; echo $# $a; return 4; }; a=x; f "1 2" 3; echo $? $a', '2 1 2\n4 x\n=0'],
  ['set -e; false || echo a; false && echo b; ! true; if false; then :; fi; false; echo c', 'a\n=1'],
  ['set -u; echo $NONE; echo on', 'sh: NONE: parameter not set\n=2'],
  ['set -o pipefail; false | true; echo $?; (exit 5); echo $?; a=$(exit 6); echo $?', '1\n5\n6\n=0'],
  ["cat <<EOF >a; cat <<'END' >>a\n$COLOUR \\$ `echo x`\nEOF\n$COLOUR\nEND\ncat a", 'dark green $ x\n$COLOUR\n=0'],
  ['printf "b 1\\na 2\\nb 3\\n" | cut -d" " -f1 | sort | uniq -c | tail -n 1', '      2 b\n=0'],
  ['seq 3 | while read n; do echo $((n * n % 5)); done | tr "\\n" ,', '1,4,4,=0'],
  ['echo -n admin | base64 | tee a; base64 -d a; echo -e "\\ta"', 'YWRtaW4=\nadmin\ta\n=0'],
  [
    'mkdir -p a/b; echo 1 > a/b/x.txt; cp -r a c; mv c/b/x.txt c/y.txt; ls c; echo c/*.txt c/*.no',
    'b\ny.txt\nc/y.txt c/*.no\n=0',
  ],
  ['echo a > no/file; ls no 2>&1 >/dev/null | wc -l', "sh: can't create no/file: nonexistent directory\n1\n=0"],
  ['printf "#!/bin/sh\\necho $1 \\$1" > s; chmod +x s; ./s a; A=b sh -c "echo \\$A"; echo $A', 'a\nb\n\n=0'],
  ['trap "echo bye" EXIT; sleep 0.01 & wait; echo done; exit 1', 'done\nbye\n=1'],
  ['set -- a "b c"; for x in "$@"; do echo $x; done; shift 2; for x in "$@"; do echo no; done', 'a\nb c\n=0'],
  ['for i in {1..3}; do echo $i; done; notexist', '{1..3}\nsh: notexist: not found\n=127'],
];
