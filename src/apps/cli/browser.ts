/** Opens a URL in the user's browser. */
import { spawn } from 'node:child_process'

export interface Surroundings {
  readonly platform: NodeJS.Platform
  readonly env: NodeJS.ProcessEnv
  readonly isTerminal: boolean
}

/** The command that takes the URL. Undefined if nobody sits at this machine to see a browser. */
export function browserCommand({ platform, env, isTerminal }: Surroundings): string[] | undefined {
  if (!isTerminal || env.CI || env.SSH_CONNECTION) return undefined
  if (platform === 'darwin') return ['open']
  if (platform === 'win32') return ['rundll32', 'url.dll,FileProtocolHandler']
  return env.DISPLAY || env.WAYLAND_DISPLAY ? ['xdg-open'] : undefined
}

/** A failure is not reported: the caller prints the URL anyway. */
export function openBrowser(url: string): void {
  const { platform, env, stdout } = process
  const [program, ...args] = browserCommand({ platform, env, isTerminal: stdout.isTTY === true }) ?? []
  if (program === undefined) return
  // Detached, so that Ctrl-C does not end the browser too.
  spawn(program, [...args, url], { stdio: 'ignore', detached: true })
    .on('error', () => {})
    .unref()
}
