/** Runs kubectl, Helm and skopeo, so that an interruption stops them and still leaves time to clean up. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { compare } from 'compare-versions'
import { Interrupted, type RunOptions } from '../../ports/index.ts'

export const interruption = new AbortController()

/** From now on, these signals stop the programs that run, and no longer this process. */
export function catchInterruptions(): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
    process.on(signal, () => interruption.abort(new Interrupted('interrupted')))
}

export interface ExecOptions extends RunOptions {
  /** It gets this process's input and error output, so that it can prompt. */
  readonly usesTerminal?: boolean
}

/** Returns the standard output. Rejects with the program's own message. */
export async function exec(argv: readonly string[], options?: ExecOptions): Promise<string> {
  return (await outputsOf(argv, options)).stdout
}

export async function outputsOf([program = '', ...args]: readonly string[], options: ExecOptions = {}) {
  const stopped = new AbortController()
  void options.stop?.then(error => stopped.abort(error))
  const signal = options.isCleanup ? undefined : AbortSignal.any([interruption.signal, stopped.signal])
  signal?.throwIfAborted()
  const env = environment()
  const stream = options.usesTerminal ? 'inherit' : 'pipe'
  const child = spawn(program, args, { env, detached: options.isCleanup, stdio: [stream, 'pipe', stream] })
  // The option `signal` of spawn would not wait for the end, and Helm needs that time to unlock its release.
  const stop = () => child.kill()
  signal?.addEventListener('abort', stop)
  child.stdin?.on('error', () => {}).end(options.input) // the program may end without reading all input
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout!),
    child.stderr ? text(child.stderr) : '',
    once(child, 'close'),
  ])
  signal?.removeEventListener('abort', stop)
  signal?.throwIfAborted()
  if (!(options.exitCodes ?? [0]).includes(code))
    throw new Error(`${stdout}${stderr}`.trim() || `${program} has failed`)
  return { code: code as number, stdout, stderr }
}

/** The user's environment, without the settings that would change what our commands do. */
function environment(): NodeJS.ProcessEnv {
  // Variables such as HELM_KUBEAPISERVER would lead Helm to another cluster than the kubeconfig's.
  const kept = Object.entries(process.env).filter(([name]) => !name.startsWith('HELM_KUBE'))
  // The file kuberc adds flags to kubectl's commands. With those that Kubernetes recommends, `kubectl delete` asks a
  // question that nobody answers, and `kubectl apply` becomes a server-side apply, which stops at conflicts.
  return { ...Object.fromEntries(kept), KUBERC: 'off' }
}

const PROGRAMS = {
  kubectl: { args: ['version', '--client'], oldest: '1.21', page: 'https://kubernetes.io/docs/tasks/tools/' },
  helm: { args: ['version'], oldest: '3.14', page: 'https://helm.sh/docs/intro/install/' },
  skopeo: { args: ['--version'], oldest: '1.6', page: 'https://github.com/containers/skopeo' },
}

export async function requireProgram(name: keyof typeof PROGRAMS): Promise<void> {
  const { args, oldest, page } = PROGRAMS[name]
  const [version] = (await exec([name, ...args]).catch(() => '')).match(/\d+\.\d+/) ?? []
  if (version !== undefined && compare(version, oldest, '>=')) return
  throw new Error(`this needs ${name} ${oldest} or newer, and found ${version ?? 'none'}: see ${page}`)
}
