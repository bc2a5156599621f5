// Counts false failovers in a lab cluster without failures, while every core is busy and the LAN interface of every
// node loses packets. Target: none in 10 minutes. Needs root. Run: node bench/soak.ts [--minutes=10] [--nodes=3]
// [--loss=1] [--busy=CORES]. The loss is in percent, for each direction. --fast-failover gives the speakers that flag,
// and --sys-nice that capability.
import { type ChildProcess, spawn } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { parseArgs } from 'node:util'
import { table } from '../src/adapters/system/terminal.ts'
import { services } from '../src/api/kubernetes/index.ts'
import { DEMO_MANIFEST, type Lab, startLab, waitFor } from '../src/lab/index.ts'
import { schedulingOf } from './scheduling.ts'

const { values: given } = parseArgs({
  options: {
    minutes: { type: 'string', default: '10' },
    nodes: { type: 'string', default: '3' },
    loss: { type: 'string', default: '1' },
    busy: { type: 'string', default: String(availableParallelism()) },
    'fast-failover': { type: 'boolean', default: false },
    'sys-nice': { type: 'boolean', default: false },
  },
})
const [minutes, nodes, loss, busy] = [given.minutes, given.nodes, given.loss, given.busy].map(Number) as [
  ...[number, number, number, number],
]
const SERVICES = 10
const STEP_MS = 30_000
/** The log lines that are counted. */
const COUNTED = {
  left: /"node event":"NodeLeave"/,
  announced: /"event":"serviceAnnounced"/,
  withdrawn: /"event":"serviceWithdrawn"/,
}
type Counts = Record<keyof typeof COUNTED, number>

const speakerFlags = given['fast-failover'] ? ['--fast-failover'] : []
const sysNice = given['sys-nice']
const lab = await startLab({ name: 'benchsoak', nodes, speakerFlags, sysNice, log: line => console.log(line) })
const burners: ChildProcess[] = []
let seen: Counts = { left: 0, announced: 0, withdrawn: 0 }
try {
  console.log(schedulingOf(lab))
  await lab.apply(DEMO_MANIFEST + manyServices())
  await waitFor(async () => (await addressed(lab)) === SERVICES + 1, 'every Service to have an address')
  await waitFor(() => count(lab).announced - count(lab).withdrawn === SERVICES + 1, 'every Service to have an owner')
  for (let core = 0; core < busy; core++)
    burners.push(spawn(process.execPath, ['-e', 'for (;;);'], { stdio: 'ignore' }))
  for (const { name } of lab.plan.nodes) await lab.loss(name, loss)
  const before = count(lab)
  const old = new Set(linesOf(lab, 'left'))
  const begun = performance.now()
  while (performance.now() - begun < minutes * 60_000) {
    await new Promise(resolve => setTimeout(resolve, Math.min(STEP_MS, minutes * 60_000)))
    seen = difference(count(lab), before)
    console.log(`${Math.round((performance.now() - begun) / 1000)} s: ${JSON.stringify(seen)}`)
  }
  for (const line of linesOf(lab, 'left').filter(text => !old.has(text))) console.log(line)
} finally {
  for (const burner of burners) burner.kill('SIGKILL')
  await lab.close()
}

const met = seen.left === 0 && seen.announced === 0
console.log(
  table([
    ['in the logs of all speakers', 'count', 'target'],
    ['nodes considered failed', String(seen.left), '0'],
    ['Services moved', String(seen.announced), '0'],
  ]),
)
const dir = new URL('./results/', import.meta.url)
mkdirSync(dir, { recursive: true })
const result = { met, minutes, nodes, loss, busy, speakerFlags, sysNice, seen }
writeFileSync(new URL('soak.json', dir), `${JSON.stringify(result, null, 2)}\n`)
if (!met) process.exitCode = 1

function manyServices(): string {
  const spec = '{ type: LoadBalancer, selector: { app: web }, ports: [{ port: 80, targetPort: 8080 }] }'
  const one = (n: number) => `---
apiVersion: v1
kind: Service
metadata: { name: soak-${n}, namespace: default }
spec: ${spec}
`
  return Array.from({ length: SERVICES }, (_, n) => one(n)).join('')
}

async function addressed({ kube }: Lab): Promise<number> {
  const all = await kube.list(services, { namespace: 'default' })
  return all.filter(({ status }) => status?.loadBalancer?.ingress?.[0]?.ip).length
}

function linesOf(of: Lab, kind: keyof typeof COUNTED): string[] {
  const logs = of.plan.nodes.map(({ name }) => ({ name, lines: of.logs(`speaker-${name}`).split('\n') }))
  return logs.flatMap(({ name, lines }) =>
    lines.filter(line => COUNTED[kind].test(line)).map(line => `${name}: ${line}`),
  )
}

function count(of: Lab): Counts {
  const [left, announced, withdrawn] = (['left', 'announced', 'withdrawn'] as const).map(
    kind => linesOf(of, kind).length,
  )
  return { left: left!, announced: announced!, withdrawn: withdrawn! }
}

function difference(after: Counts, before: Counts): Counts {
  const less = (kind: keyof typeof COUNTED) => after[kind] - before[kind]
  return { left: less('left'), announced: less('announced'), withdrawn: less('withdrawn') }
}
