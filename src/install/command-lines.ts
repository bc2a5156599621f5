/** Commands for the user to type, which reach the same cluster as this run. */
import { type Shell, shellWord } from '../core/text/shell.ts'
import type { ClusterProgram } from '../ports/index.ts'
import type { Invocation, Request } from './request.ts'
import type { Place } from './running.ts'

/** Each program's names for the same flags. */
export const FLAG_NAMES = {
  kubectl: { context: '--context', namespace: '--namespace' },
  helm: { context: '--kube-context', namespace: '--namespace' },
  metallbctl: { context: '--context', namespace: '--metallb-namespace' },
}

export class CommandLines {
  readonly #invocation: Invocation
  readonly #namespace: string
  readonly #images: readonly string[]

  /** `images` is the value of `--images`, which each further run needs again. */
  constructor(invocation: Invocation, namespace: string, images?: string) {
    this.#invocation = invocation
    this.#namespace = namespace
    this.#images = images === undefined ? [] : ['--images', images]
  }

  of(program: ClusterProgram, args: readonly string[]): string {
    const { context, namespace } = FLAG_NAMES[program]
    const command = program === 'metallbctl' ? this.#invocation.metallbctl : program
    return this.#line(command, [...args, context, this.#invocation.context, namespace, this.#namespace])
  }

  /** Another run of this command, which finds the namespace by itself. */
  install(args: readonly string[]): string {
    return this.#line(this.#invocation.install, [...args, ...this.#images, '--context', this.#invocation.context])
  }

  #line(command: string, args: readonly string[]): string {
    const { kubeconfig, shell = 'sh' } = this.#invocation
    const line = `${command} ${shellLine(args, shell)}`
    if (kubeconfig === undefined) return line
    const file = shellWord(kubeconfig, shell)
    // PowerShell cannot set a variable for only one command.
    return shell === 'sh' ? `KUBECONFIG=${file} ${line}` : `${line} --kubeconfig ${file}`
  }
}

export function linesFor({ invocation, options }: Request, { namespace }: Place): CommandLines {
  return new CommandLines(invocation, namespace, options.images)
}

/** The words as they are typed into a shell. */
export function shellLine(argv: readonly string[], shell: Shell = 'sh'): string {
  return argv.map(word => shellWord(word, shell)).join(' ')
}
