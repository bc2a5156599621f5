/** What the daemons of a node say. */
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { dir, node } from './cluster.ts'

export async function answersHealthy(name: string): Promise<boolean> {
  return (await node(name).exec(['curl', '--silent', '--fail', '127.0.0.1:10256/healthz'])).code === 0
}

/** The lines of the speaker's log, from the node's disk: the node may be cut off. */
export function speakerLog(name: string): string[] {
  const files = globSync(join(dir, name, 'log/pods/*/speaker/*.log'))
  return files.flatMap(file => readFileSync(file, 'utf8').split('\n'))
}
