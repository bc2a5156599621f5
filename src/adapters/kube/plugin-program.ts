/** Finds the program of a credential plugin as kubectl does, and says how Node can start it. */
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

/** The arguments for `execFile`. */
export interface Launch {
  readonly file: string
  readonly args: readonly string[]
  readonly shell: boolean
}

/** Node starts a batch file of Windows only through the shell, and then leaves all quoting to its caller. */
export function launchOf(command: string, args: readonly string[], env: Env): Launch {
  const found = process.platform === 'win32' ? findProgram(command, env) : undefined
  if (found === undefined || !/\.(bat|cmd)$/i.test(found)) return { file: command, args, shell: false }
  return { file: [found, ...args].map(quotedForCmd).join(' '), args: [], shell: true }
}

/** A batch file sees the quotes, so a word gets them only if cmd would split or interpret it. */
function quotedForCmd(word: string): string {
  if (/^[^\s"&|<>^()]+$/.test(word)) return word
  // The program to which the batch file passes the word takes a backslash before a quote for an escape.
  return `"${word.replace(/(\\+)(?="|$)/g, '$1$1').replaceAll('"', '""')}"`
}
