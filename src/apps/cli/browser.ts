/** Opens a URL in the user's browser. */
import { spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { temporaryFolder } from '../../adapters/system/temporary-folder.ts'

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

/**
 * Every user of a machine can read a command line, and the URL has a token. So the browser gets the URL of a file that
 * leads there. Only this user can read it, and it is removed when this process ends.
 */
export function writeRedirect(url: string): string {
  const file = join(temporaryFolder(), 'console.html')
  writeFileSync(file, `<!doctype html><meta http-equiv="refresh" content="0; url=${url}">`, { mode: 0o600 })
  return pathToFileURL(file).href
}

/** A failure is not reported: the caller prints the URL anyway. */
export function openBrowser(url: string): void {
  const { platform, env, stdout } = process
  const [program, ...args] = browserCommand({ platform, env, isTerminal: stdout.isTTY === true }) ?? []
  if (program === undefined) return
  // Detached, so that Ctrl-C does not end the browser too.
  spawn(program, [...args, writeRedirect(url)], { stdio: 'ignore', detached: true })
    .on('error', () => {})
    .unref()
}
