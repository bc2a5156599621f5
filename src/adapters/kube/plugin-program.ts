/** Finds the program of a credential plugin as kubectl does. */
import { accessSync, constants, statSync } from 'node:fs'
import { delimiter, extname, isAbsolute, resolve } from 'node:path'

export type Env = Readonly<Record<string, string | undefined>>

/** Does not resolve symbolic links: one program may do different things under different names. */
export function findProgram(command: string, env: Env): string | undefined {
  const folders = /[/\\]/.test(command) ? ['.'] : (env.PATH ?? '').split(delimiter).filter(isAbsolute)
  const names = fileNamesOf(command, env)
  return folders.flatMap(folder => names.map(name => resolve(folder, name))).find(isProgram)
}

/** On Windows, `gcloud` means `gcloud.cmd`, and not the script for sh that lies beside it without an ending. */
function fileNamesOf(command: string, { PATHEXT = '.COM;.EXE;.BAT;.CMD' }: Env): string[] {
  if (process.platform !== 'win32') return [command]
  const endings = PATHEXT.toLowerCase().split(';').filter(Boolean)
  return endings.includes(extname(command).toLowerCase()) ? [command] : endings.map(ending => command + ending)
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false
  }
}
