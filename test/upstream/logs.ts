/** The logs of an event: for each installation one file, with the lines of all its Pods in the order of time. */
import { cpSync, existsSync, globSync, linkSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { dir } from '../framework/kubernetes/cluster.ts'
import { INSTALLATIONS } from './results.ts'

const KEPT = join(dir, 'kept-logs')

/** A kubelet deletes the logs of a Pod that has gone. A hard link keeps them. */
export function keepLogs(): void {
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

export function saveLogs(folder: string, since: Date): void {
  keepLogs()
  for (const installation of INSTALLATIONS) {
    const files = readdirSync(KEPT).filter(file => file.includes(`metallb-${installation}_`))
    const lines = files.flatMap(file => linesOf(file, since))
    writeFileSync(join(folder, `${installation}.log`), lines.sort().join(''))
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
