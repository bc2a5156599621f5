/** kube-proxy's health port, which the lab's nodes lack. */
import { once } from 'node:events'
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab } from '../../src/lab/index.ts'

/** Answers 503 while the file in its argument exists. */
const SERVER = `http
  .createServer((_, response) => response.writeHead(fs.existsSync(process.argv[1]) ? 503 : 200).end())
  .listen(10256, '127.0.0.1', () => console.log('listening'))`

/** The check passes on all nodes but this one. Returns the repair. The servers end with the lab. */
export async function failProxyCheck(lab: Lab, node: string): Promise<() => void> {
  const fileOf = (name: string) => join(lab.dir, `unhealthy-${name}`)
  writeFileSync(fileOf(node), '')
  for (const { name } of lab.plan.nodes)
    await once(lab.node(name).start([process.execPath, '-e', SERVER, fileOf(name)]).stdout!, 'data')
  // The running speaker has learnt that its node serves without the port.
  await lab.restartSpeaker(node)
  return () => rmSync(fileOf(node))
}
