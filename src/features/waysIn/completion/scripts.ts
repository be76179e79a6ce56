import { powerShellScript } from './powerShellScript';

export const shells = ['bash', 'zsh', 'fish', 'powershell'] as const;
export type ShellName = (typeof shells)[number];

/**
 * The completion script of a shell. It runs `kafka-lab complete`, which prints one candidate per line, with a tab
 * before its description. A single "*" means that the shell should offer file names. With --shell, the command also
 * starts the shell's companion (host/node/companion), a process that answers the next completions. The script starts
 * the companion immediately, so that the first Tab is fast too.
 */
export function completionScript(shell: ShellName, commands: readonly string[], launcher: string): string {
  if (shell === 'powershell') return powerShellScript(commands, launcher);
  const names = commands.flatMap((name) => [name, `${name}.sh`]).join(' ');
  return { bash: bashScript, zsh: zshScript, fish: fishScript }[shell](names);
}

/**
 * The shell function `_kafka_lab_offer SHELL_PID LINE REQUEST_ID` asks the companion process for the completions of a
 * line, and prints them. It writes the request into the named pipe `asked`. The companion writes the completions into
 * the file `answer`, and then the request id into the named pipe `answered`. The id is needed because the answer to an
 * earlier request may arrive late. Without an answer within a second, the function runs `kafka-lab complete`.
 *
 * The pipes are opened for reading and writing, so that opening them does not block. Only lines below 4000 characters
 * are sent. They fit into a pipe's buffer, so writing does not block either. A companion deletes the file `answer`
 * before it ends, so that the script does not ask it any more.
 */
const offerFunction = `_kafka_lab_offer() {
  local reply folder="\${TMPDIR:-/tmp}"
  folder="\${folder%/}/kafka-lab-tab-$1"
  if [ -O "$folder" ] && [ -e "$folder/answer" ] && [ "\${#2}" -lt 4000 ]; then
    {
      printf '%s\\0' "$3" "$PWD" "$2" "home=\${KAFKA_LAB_HOME-}" "trust=\${KAFKA_LAB_TRUST-}" '' >&3
      while IFS= read -r -t 1 reply <&4; do
        if [ "$reply" = "$3" ]; then cat "$folder/answer" && return; break; fi
      done
    } 2>/dev/null 3<>"$folder/asked" 4<>"$folder/answered"
  fi
  kafka-lab complete --line "$2" --shell "$1" 2>/dev/null
}`;

/**
 * The command that starts a shell's companion in the background.
 * @param pidVariable the variable with the shell's process id. Fish passes its id to `sh -c`, where it is `$0`
 */
const startCompanion = (pidVariable: '$$' | '$0'): string =>
  `(kafka-lab complete --line "kafka-topics " --shell "${pidVariable}" </dev/null >/dev/null 2>&1 &)`;

/**
 * The bash 3.2 of macOS has no `mapfile`, and no `compopt` to change the options for one completion. So the options are
 * fixed: the function adds the space after a word itself, and bash offers file names if COMPREPLY is empty.
 */
const bashScript = (names: string): string => `${offerFunction}
_kafka_lab_complete() {
  local line typed="\${COMP_LINE:0:COMP_POINT}"
  # Readline splits words at = and :, which configurations and addresses contain. $2 is only the last part.
  local start="\${typed##*[[:space:]]}"
  start="\${start%"$2"}"
  COMPREPLY=()
  while IFS= read -r line; do
    line="\${line%%$'\\t'*}"
    if [ "\${COMPREPLY[0]-$line}" = '*' ]; then compopt +o nospace 2>/dev/null || true; return; fi
    case "$line" in
      *[=-]) COMPREPLY+=("\${line#"$start"}") ;;
      ?*) COMPREPLY+=("\${line#"$start"} ") ;;
    esac
  done < <(_kafka_lab_offer "$$" "$typed" "$RANDOM")
  # An empty word keeps bash from offering file names.
  [ "\${#COMPREPLY[@]}" -gt 0 ] || COMPREPLY=('')
}
complete -o default -o nospace -F _kafka_lab_complete ${names}
${startCompanion('$$')}`;

const zshScript = (names: string): string => `${offerFunction}
_kafka_lab_complete() {
  local -a lines texts descriptions ending
  local typed="\${(j: :)words[1,CURRENT]}"
  lines=("\${(@f)$(_kafka_lab_offer "$$" "$typed" "$RANDOM")}")
  if [ "$lines[1]" = '*' ]; then _files; return; fi
  [ -n "$lines[1]" ] || return 1
  texts=("\${(@)lines%%$'\\t'*}")
  descriptions=("\${(@)lines//$'\\t'/  }")
  # Add no space after "retention.ms=" or "orders-", because the user continues the word.
  case "$texts[1]" in *[=-]) ending=(-S '') ;; esac
  compadd "\${(@)ending}" -d descriptions -a texts
}
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit; }
compdef _kafka_lab_complete ${names}
${startCompanion('$$')}`;

const fishScript = (names: string): string => `function _kafka_lab_complete
  set -l typed (commandline -cp | string collect)
  set -l lines
  if command -q bash
    set lines (bash -c '${offerFunction.replaceAll("'", "'\\''")}
      _kafka_lab_offer "$@"' bash $fish_pid "$typed" (random))
  else
    set lines (kafka-lab complete --line "$typed" 2>/dev/null)
  end
  if test "$lines[1]" = '*'
    __fish_complete_path (commandline -ct)
  else
    printf '%s\\n' $lines
  end
end
for name in ${names}
  complete -c $name -f -a '(_kafka_lab_complete)'
end
sh -c '${startCompanion('$0')}' $fish_pid`;
