/** What a run needs around it: programs and a network. */
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { buildNetwork, inside, labDirectory, planLab, tearDown } from '../../src/lab/index.ts'
import { ROOT } from '../../src/lab/programs.ts'
import { PATH } from '../../test/framework/programs.ts'
import { REAL_NODES, UPSTREAM_VERSION } from './cluster.ts'
import type { Implementation } from './options.ts'

const PREPARATION = {
  ours: 'node tools/build.ts --if-stale',
  upstream: `install_upstream ${UPSTREAM_VERSION}`,
}

export function installPrograms(implementation: Implementation): void {
  const script = `source tools/setup.sh; install_kubernetes; (install_etcd); ${PREPARATION[implementation]}`
  execFileSync('bash', ['-ec', script], { cwd: ROOT, stdio: 'inherit' })
}

/** Runs Node with these arguments in the API server's namespace of a new network. */
export async function runInNetwork(name: string, args: readonly string[], results: string): Promise<void> {
  process.on('SIGINT', () => {}) // it ends the run, and this process removes the network
  const plan = planLab(name, REAL_NODES)
  await tearDown(name)
  try {
    mkdirSync(labDirectory(name), { mode: 0o700 })
    await buildNetwork(plan)
    const [program = '', ...rest] = [...inside(plan.control), process.execPath, ...args]
    // Without HOME, kubectl would keep its cache in the checkout.
    const env = { PATH, HOME: process.env.HOME, UPSTREAM_MANIFESTS: process.env.UPSTREAM_MANIFESTS }
    const { status } = spawnSync(program, rest, { cwd: ROOT, stdio: 'inherit', env })
    if (status !== 0) throw new Error(`the run failed; its logs are in ${results}`)
  } finally {
    await tearDown(name)
  }
}
