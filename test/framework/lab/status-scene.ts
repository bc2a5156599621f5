/** A lab with layer 2 and BGP, and a few Services that work: for tests of `status` and `get`, and the README. */
import { writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { inside, type Lab, must, startLab } from '../../../src/lab/index.ts'
import { BIRD } from '../routers/bird.ts'
import { buildBirdConfig } from '../routers/bird-config.ts'
import { bgpYaml, layer2Yaml, peerYaml, podYaml, serviceYaml } from '../workloads/index.ts'

const CONFIGURATION =
  layer2Yaml('lan', '192.168.10.200-192.168.10.207') +
  bgpYaml('public', '203.0.113.16/28', 'autoAssign: false') +
  peerYaml('tor', '192.168.10.1', 'holdTime: 9s')

const BIRD_CONFIGURATION = buildBirdConfig({
  routerId: '192.168.10.1',
  forwards: ['ipv4'],
  sessions: [{ name: 'nodes', local: 'as 64513', neighbor: 'range 192.168.10.0/24 as 64512' }],
})

const ADDRESSES = { web: '192.168.10.200', api: '192.168.10.201', dns: '192.168.10.202', shop: '203.0.113.16' }

export const METALLBCTL = [process.execPath, resolve('bin/metallbctl.js')]

/** Resolves when `metallbctl status` finds no problem. */
export async function startScene(name: string): Promise<Lab> {
  const lab = await startLab({ name, notReadyAfterMs: 1000 })
  try {
    const file = join(lab.dir, 'bird.conf')
    writeFileSync(file, BIRD_CONFIGURATION)
    await must([...inside(lab.router.netns), BIRD, '-c', file, '-s', join(lab.dir, 'bird.ctl')])
    await lab.apply(CONFIGURATION)
    const services = Object.entries(ADDRESSES).map(([one, ip]) => serviceYaml(one, 'web', `loadBalancerIP: ${ip}`))
    await lab.apply([podYaml('web', 'web'), ...services].join('\n'))
    await must([...METALLBCTL, 'status', '--wait', '--timeout', '2m', '--kubeconfig', lab.kubeconfig])
    return lab
  } catch (error) {
    await lab.close()
    throw error
  }
}
