/**
 * Provokes every fault of the catalogue, or those whose names contain one of the given words, and prints what
 * `diagnose` says.
 */
import { CATALOGUE } from './catalogue.ts'
import { HEALTHY, namedRightly, type Outcome, tryFault } from './fault.ts'
import { Scene, SERVICES } from './scene.ts'

const words = process.argv.slice(2)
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
  for (const fault of chosen) {
    report(fault.name, await tryFault(scene, fault))
    const repaired = await namedRightly(scene, ['service', 'default/routed'], HEALTHY)
    if (!repaired.isRight) report(`repaired: ${fault.name}`, repaired)
  }
} finally {
  console.log(`${chosen.length} faults in ${seconds(performance.now() - began)}, ${wrong} verdicts are wrong`)
  await scene.close()
}
process.exit(wrong === 0 ? 0 : 1)
