/**
 * Provokes every fault of the catalogue, or those whose names contain one of the given words, and prints what
 * `diagnose` says. With --record they become golden cases; --record-healthy also records the healthy lab anew.
 */
import { parseArgs } from 'node:util'
import { CATALOGUE } from './catalogue.ts'
import { HEALTHY, namedRightly, type Outcome, tryFault } from './fault.ts'
import { record } from './record.ts'
import { Scene, SERVICES } from './scene.ts'

const { values: flags, positionals: words } = parseArgs({
  options: { record: { type: 'boolean' }, 'record-healthy': { type: 'boolean' } },
  allowPositionals: true,
})
const chosen = CATALOGUE.filter(({ name }) => words.length === 0 || words.some(word => name.includes(word)))
if (chosen.length === 0) {
  console.error(`no fault has a name with ${words.join(' or ')}`)
  process.exit(2)
}

const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`
const scene = await Scene.build('faults')
let wrong = 0

function report(name: string, { isRight, verdict, tookMs }: Outcome): void {
  if (!isRight) wrong++
  const { status, phase = '', summary, fix } = verdict
  console.log(`${isRight ? 'right' : 'WRONG'}  ${name} (${seconds(tookMs)})`)
  console.log(`       ${status} ${phase}: ${summary}${fix === undefined ? '' : `\n       next: ${fix}`}`)
}

const began = performance.now()
try {
  for (const service of SERVICES)
    report(`healthy: ${service}`, await namedRightly(scene, ['service', `default/${service}`], HEALTHY))
  if (flags['record-healthy']) {
    await record(scene, 'healthy-layer2', ['service', 'default/web'])
    await record(scene, 'healthy-bgp', ['service', 'default/routed'], 'healthy-layer2')
  }
  for (const fault of chosen) {
    const base = fault.service === 'routed' ? 'healthy-bgp' : 'healthy-layer2'
    const recording = (words: readonly string[]) => record(scene, fault.name, words, base)
    report(fault.name, await tryFault(scene, fault, flags.record ? recording : undefined))
    const repaired = await namedRightly(scene, ['service', 'default/routed'], HEALTHY)
    if (!repaired.isRight) report(`repaired: ${fault.name}`, repaired)
  }
} finally {
  console.log(`${chosen.length} faults in ${seconds(performance.now() - began)}, ${wrong} verdicts are wrong`)
  await scene.close()
}
process.exit(wrong === 0 ? 0 : 1)
