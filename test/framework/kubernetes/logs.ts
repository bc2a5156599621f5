/** The logs of a cluster: one file for each of MetalLB's namespaces, with its Pods' lines in the order of time. */
import { cpSync, existsSync, globSync, linkSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { dir } from './cluster.ts'

const KEPT = join(dir, 'kept-logs')

/** A kubelet deletes the logs of a Pod that has gone. A hard link keeps them. */
export function keepLogs(): NodeJS.Timeout {
  return setInterval(linkLogs, 1000).unref()
}

function linkLogs(): void {
  mkdirSync(KEPT, { recursive: true })
  for (const file of globSync('node*/log/pods/metallb-*/*/*.log', { cwd: dir })) {
    const link = join(KEPT, file.replaceAll('/', ' '))
    try {
      if (!existsSync(link)) linkSync(join(dir, file), link)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
    }
  }
}

export function saveLogs(folder: string, since = new Date(0)): void {
  linkLogs()
  const files = readdirSync(KEPT)
  const namespaceOf = (file: string) => file.match(/ (metallb-[^_]+)_/)![1]
  for (const namespace of new Set(files.map(namespaceOf))) {
    const lines = files.filter(file => namespaceOf(file) === namespace).flatMap(file => linesOf(file, since))
    writeFileSync(join(folder, `${namespace}.log`), lines.sort().join(''))
  }
  for (const file of globSync(['router.log', 'node*/log/kube{let,-proxy}.log'], { cwd: dir }))
    cpSync(join(dir, file), join(folder, file.replace('/log/', '-')))
}

/** The container runtime begins each line with its time, its stream and a flag. */
function linesOf(file: string, since: Date): string[] {
  const parts = file.split(' ')
  const nodeAndContainer = `${parts[0]} ${parts.at(-2)}`
  const lines = [...readFileSync(join(KEPT, file), 'utf8').matchAll(/^(\S+) \S+ \S+ (.*)$/gm)]
  return lines
    .map(([, time, text]) => ({ time: new Date(time!), text }))
    .filter(({ time }) => time >= since)
    .map(({ time, text }) => `${time.toISOString()} ${nodeAndContainer} ${text}\n`)
}
