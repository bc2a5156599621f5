/** `metallbctl completion SHELL`: prints a script with which the shell gets completions from this program. */
import { type Command, EXIT, UsageError } from './command.ts'
import { runCommand } from './run-command.ts'

const BASH = `# metallbctl completion for bash: eval "$(metallbctl completion bash)"
_metallbctl() {
  local word=\${COMP_WORDS[COMP_CWORD]} line
  COMPREPLY=()
  while IFS= read -r line; do
    case $line in
      :0)
        while IFS= read -r line; do COMPREPLY+=("$line"); done < <(compgen -f -- "$word")
        if type compopt >/dev/null 2>&1; then compopt -o filenames; fi # bash 3.2 of macOS lacks it
        ;;
      :*) ;;
      *) COMPREPLY+=("\${line%%$'\\t'*}") ;;
    esac
  done < <("\${COMP_WORDS[0]}" __complete "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
}
complete -F _metallbctl metallbctl
`

const ZSH = `#compdef metallbctl
# metallbctl completion for zsh: source <(metallbctl completion zsh)
_metallbctl() {
  local line
  local -a found
  local files=
  while IFS= read -r line; do
    case $line in
      :0) files=yes ;;
      :*) ;;
      *) found+=("\${\${line%%$'\\t'*}//:/\\\\:}:\${line#*$'\\t'}") ;;
    esac
  done < <("\${words[1]}" __complete "\${(@)words[2,CURRENT]}" 2>/dev/null)
  (( \${#found} )) && _describe metallbctl found
  [[ -n $files ]] && _files
}
compdef _metallbctl metallbctl
`

const FISH = `# metallbctl completion for fish: metallbctl completion fish | source
function __metallbctl
    set -l words (commandline -opc) (commandline -ct)
    for line in ($words[1] __complete $words[2..-1] 2>/dev/null)
        switch $line
            case ':0'
                __fish_complete_path (commandline -ct)
            case ':*'
            case '*'
                echo $line
        end
    end
end
complete -c metallbctl -f -a '(__metallbctl)'
`

/** kubectl runs a program of this name to complete `kubectl metallb`. */
const KUBECTL = `#!/bin/sh
# Completion for kubectl metallb: save this as kubectl_complete-metallb in a folder of the PATH, and make it executable.
exec kubectl-metallb __complete "$@"
`

const SCRIPTS: Readonly<Record<string, string>> = { bash: BASH, zsh: ZSH, fish: FISH, kubectl: KUBECTL }

export const COMPLETION: Command<Record<never, never>> = {
  name: 'completion',
  forms: Object.keys(SCRIPTS),
  examples: ['bash'],
  words: Object.keys(SCRIPTS),
  flags: {},
  async run({ positionals: [shell = '', ...more] }) {
    if (!Object.hasOwn(SCRIPTS, shell) || more.length > 0)
      throw new UsageError('give one shell: bash, zsh or fish, or kubectl for its plugin')
    process.stdout.write(SCRIPTS[shell]!)
    return EXIT.ok
  },
}

export const completionCommand = (args: readonly string[]) => runCommand(COMPLETION, args)
