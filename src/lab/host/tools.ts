/** Checks for the programs that a lab needs. */
import { accessSync, constants } from 'node:fs'
import { delimiter, join } from 'node:path'
import { nodeCommand } from '../programs.ts'
import { run } from './command.ts'

/** The Debian package of each program. */
const TOOLS: Readonly<Record<string, string>> = {
  ip: 'iproute2',
  nft: 'nftables',
  flock: 'util-linux',
  nsenter: 'util-linux',
  setpriv: 'util-linux',
  unshare: 'util-linux',
  arping: 'arping',
}

/** Debian has nft and arping here, and these folders only in the PATH of root. */
const SYSTEM_FOLDERS = ['/usr/local/sbin', '/usr/sbin', '/sbin']

/**
 * Adds the system's folders to the PATH of this process, and so of all that it starts. Throws where there is no Linux.
 */
export function useSystemTools(): void {
  if (process.platform !== 'linux') throw new Error('the lab needs Linux: it is made of network namespaces')
  const folders = process.env.PATH?.split(delimiter) ?? []
  process.env.PATH = [...new Set([...folders, ...SYSTEM_FOLDERS])].join(delimiter)
}

/** Rejects with the names of missing programs and their packages. */
export async function ensureTools(): Promise<void> {
  useSystemTools()
  nodeCommand('apiserver')
  const missing = Object.keys(TOOLS).filter(tool => !isInstalled(tool))
  const packages = [...new Set(missing.map(tool => TOOLS[tool]))].join(' ')
  if (missing.length > 0)
    throw new Error(`the lab needs ${missing.join(', ')}: install the Debian packages ${packages}`)
  const { stdout, stderr } = await run(['arping', '--help'])
  if (!/Habets/.test(stdout + stderr))
    // iputils has an arping too, with other flags
    throw new Error('the lab needs arping from the Debian package arping; the installed arping is another program')
}

export function isInstalled(tool: string): boolean {
  return (process.env.PATH ?? '').split(delimiter).some(dir => {
    try {
      accessSync(join(dir, tool), constants.X_OK)
      return true
    } catch {
      return false
    }
  })
}
