// Records metallbctl in a lab, and writes docs/images/commands.svg: npm run recording

import { writeFileSync } from 'node:fs'
import { run, waitFor } from '../../src/lab/index.ts'
import { podsReady } from '../../test/framework/lab/harness.ts'
import { METALLBCTL, startScene } from '../../test/framework/lab/status-scene.ts'
import { podYaml, serviceYaml } from '../../test/framework/workloads/index.ts'
import { COLUMNS, svgOf, type Take } from './svg.ts'

const BROKEN = '192.168.10.203'

const lab = await startScene('recording')

/** `script` gives the command a terminal, so that it prints what a user sees. */
async function record(words: string): Promise<Take> {
  const line = `stty cols ${COLUMNS}; ${METALLBCTL.join(' ')} ${words} --kubeconfig ${lab.kubeconfig}`
  const { stdout } = await run(['script', '--quiet', '--command', line, '/dev/null'])
  // The progress comes first, and is erased.
  return { command: `metallbctl ${words}`, output: stdout.split('\r\x1b[K').at(-1)! }
}

try {
  // The selector has a typo.
  await lab.apply(podYaml('mail', 'mail') + serviceYaml('mail', 'mial', `loadBalancerIP: ${BROKEN}`))
  await podsReady(lab, ['mail'])
  await waitFor(async () => (await record('get addresses')).output.includes(BROKEN), 'the address of the Service')
  const takes = [await record('status'), await record(`diagnose ${BROKEN}`), await record('get addresses')]
  writeFileSync('docs/images/commands.svg', svgOf(takes))
} finally {
  await lab.close()
}
