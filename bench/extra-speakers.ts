/** Makes a lab look like a large cluster to its speakers: further Nodes, speaker Pods, members and heartbeats. */

import { once } from 'node:events'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { inside, type Lab, must } from '../src/lab/index.ts'
import { createNode } from '../src/lab/populate.ts'
import type { Setup } from './extra-speakers-process.ts'

const PROGRAM = fileURLToPath(new URL('./extra-speakers-process.ts', import.meta.url))

/** The extra speakers run on the lab's router, and announce nothing. The result or the end of the lab stops them. */
export async function addSpeakers(lab: Lab, count: number): Promise<() => void> {
  const extra = Array.from({ length: count }, (_, n) => ({
    name: `extra${n}`,
    address: `10.250.${1 + (n >> 8)}.${n & 0xff}`,
  }))
  await must([...inside(lab.router.netns), 'ip', 'route', 'add', 'local', '10.250.0.0/16', 'dev', 'lo'])
  const setup: Setup = { extra, real: lab.plan.nodes, keyDirectory: join(lab.dir, 'ml_secret_key/node1') }
  const child = lab.router.start([process.execPath, PROGRAM, JSON.stringify(setup)])
  child.stderr!.pipe(process.stderr)
  const hasJoined = await Promise.race([
    once(child.stdout!, 'data').then(() => true),
    once(child, 'exit').then(() => false),
  ])
  if (!hasJoined) throw new Error('the extra speakers ended before they had joined')
  for (const speaker of extra) await createNode(lab.kube, { ...lab.plan.nodes[0]!, ...speaker })
  return () => child.kill()
}
