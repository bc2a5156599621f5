/** The command by which the user has started this program, so that printed commands can be pasted. */
import { posix, win32 } from 'node:path'
import { type Shell, shellWord } from '../../core/text/shell.ts'

export const usersShell = (): Shell => (process.platform === 'win32' ? 'powershell' : 'sh')

/** bin/launch.js sets METALLBCTL_SCRIPT, and npm sets INIT_CWD to the folder in which the user is. */
export function ownCommand(env: NodeJS.ProcessEnv = process.env): string {
  const { METALLBCTL_SCRIPT: script = process.argv[1]!, INIT_CWD: folder = process.cwd(), PATH = '' } = env
  return usersShell() === 'sh' ? onUnix(script, folder, PATH) : onWindows(script, PATH)
}

function onUnix(script: string, folder: string, searchPath: string): string {
  const home = posix.dirname(script)
  // npm and npx add this one to the PATH of what they start, and the user's shell does not have it.
  const isOnPath = !home.endsWith('node_modules/.bin') && searchPath.split(posix.delimiter).includes(home)
  if (isOnPath) return posix.basename(script).replace(/^kubectl-/, 'kubectl ')
  const path = posix.relative(folder, script)
  return shellWord(path.startsWith('..') ? script : path.includes('/') ? path : `./${path}`, 'sh')
}

/** Windows cannot start the script itself. `npm install --global` puts a metallbctl.cmd beside its node_modules. */
function onWindows(script: string, searchPath: string): string {
  const isInstalledIn = (folder: string) =>
    win32.relative(win32.join(folder, 'node_modules/metallb/bin'), win32.dirname(script)) === ''
  return searchPath.split(win32.delimiter).some(isInstalledIn)
    ? 'metallbctl'
    : `node ${shellWord(script, 'powershell')}`
}
