/**
 * All programs get a copy of the configuration that kubectl has resolved. The kubectl of k3s reads a file that Helm
 * does not look for, and the user may change the context during the build.
 */
import { existsSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { pluginPolicy } from '../kube/index.ts'
import { temporaryFolder } from '../system/temporary-folder.ts'
import { exec, outputsOf } from './programs.ts'

export interface Kubeconfig {
  /** Only the user can read it, and it is removed when this process ends. */
  readonly copy: string
  readonly context: string
  readonly server: string
  /** The file that the user's own commands must be given. Undefined if they find the configuration themselves. */
  readonly origin: string | undefined
}

interface User {
  tokenFile?: string
  exec?: { command: string; interactiveMode?: string }
}

export async function resolveKubeconfig(options: { kubeconfig?: string; context?: string }): Promise<Kubeconfig> {
  const kubectl = ['kubectl']
  if (options.kubeconfig !== undefined) kubectl.push(`--kubeconfig=${options.kubeconfig}`)
  if (options.context !== undefined) kubectl.push(`--context=${options.context}`)
  const view = await exec([...kubectl, 'config', 'view', '--minify', '--flatten', '--output=json']).catch(error => {
    throw new Error(`kubectl finds no cluster. Name one with --kubeconfig or --context.\n${error.message}`)
  })
  const config = JSON.parse(view)
  const files = await filesReadBy(kubectl)
  const user: User = config.users?.[0]?.user ?? {}
  if (user.tokenFile) user.tokenFile = absolutePath(user.tokenFile, files)
  if (user.exec) {
    if (/[/\\]/.test(user.exec.command)) user.exec.command = absolutePath(user.exec.command, files)
    // Our kubectl ignores the file kuberc, which may forbid this plugin.
    user.exec.command = await pluginPolicy(process.env, homedir())(user.exec.command)
    // The plugin prompts here and caches the login. Later requests run in parallel, and without the terminal.
    await exec([...kubectl, 'get', '--raw=/version'], { usesTerminal: true })
    user.exec.interactiveMode = 'Never'
  }
  const usual = process.env.KUBECONFIG || join(homedir(), '.kube', 'config')
  return {
    copy: writeTemporary(JSON.stringify(config)),
    context: config.contexts[0].name,
    server: config.clusters[0].cluster.server,
    // Several files come from the user's KUBECONFIG, which their commands get anyway.
    origin: files.length === 1 && files[0] !== usual ? files[0] : undefined,
  }
}

/** kubectl names them only in its log. */
async function filesReadBy(kubectl: readonly string[]): Promise<string[]> {
  const { stderr } = await outputsOf([...kubectl, 'config', 'view', '--v=6'])
  return [...new Set(stderr.match(/(?<=Config loaded from file: +)\S.*/g))]
}

/** A path in a kubeconfig counts from that file, and `--flatten` resolves only those of certificates. */
function absolutePath(path: string, files: readonly string[]): string {
  return files.map(file => resolve(dirname(file), path)).find(existsSync) ?? path
}

function writeTemporary(text: string): string {
  const file = join(temporaryFolder(), 'kubeconfig')
  writeFileSync(file, text, { mode: 0o600 })
  return file
}
