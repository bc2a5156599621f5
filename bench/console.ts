// Measures the page of `metallbctl ui` with many Services in Chromium: the first view, frames while it scrolls, and
// frames while 100 Services move to another node 10 times a second. Run: node bench/console.ts [SERVICES, 10000]
import { mkdirSync, writeFileSync } from 'node:fs'
import { systemClock } from '../src/adapters/system/clock.ts'
import { sha256 } from '../src/adapters/system/hash.ts'
import { table } from '../src/adapters/system/terminal.ts'
import type { ServiceL2StatusResource, ServiceResource } from '../src/api/index.ts'
import { servePage } from '../src/apps/console/server.ts'
import type { Observed } from '../src/inspect/console/index.ts'
import { Feed } from '../src/inspect/console/index.ts'
import { clusterOf } from '../src/inspect/source/index.ts'
import { advertisement, node, pod, pool, service, speakerPod } from '../src/testing/cluster-objects.ts'
import { go, launchBrowser, openPage } from '../test/e2e/browser.ts'

const count = Number(process.argv[2] ?? 10_000)
const nodes = ['n1', 'n2', 'n3', 'n4', 'n5']
const numbers = Array.from({ length: count }, (_, index) => index)
const services = numbers.map(index => service(`web-${index}`, `10.1.${index >> 8}.${index & 255}`)) as ServiceResource[]
const owners = numbers.map(index => nodes[index % nodes.length]!)
const cluster = clusterOf(
  [
    pool('all', ['10.1.0.0/16']),
    advertisement,
    ...nodes.map(node),
    ...nodes.map(name => speakerPod(name)),
    pod('controller', 'controller'),
    ...services,
  ],
  'metallb-system',
)

function observe(): Observed {
  const l2Statuses = owners.map((node, index): ServiceL2StatusResource => {
    const status = { node, serviceName: `web-${index}`, serviceNamespace: 'default' }
    return { metadata: { name: `l2-${index}` }, status }
  })
  return { server: 'bench', namespace: 'metallb-system', cluster: { ...cluster, l2Statuses }, sessions: [] }
}

const feed = new Feed(observe, systemClock, { hash: sha256 })
let url = ''
const server = await servePage(0, { streams: { events: (_, send) => feed.open(send) }, actions: {} }, next => {
  url = next
})
const began = performance.now()
const browser = await launchBrowser()
const page = await openPage(browser, url)
await page.locator('.node-card').first().waitFor()
const results: Record<string, number> = { 'first view, ms': performance.now() - began }

/** The longest time between two frames, and the 99th percentile, while the page scrolls. */
const frames = () =>
  page.evaluate(`new Promise(resolve => {
    const times = [], end = performance.now() + 5000
    const step = now => {
      times.push(now)
      scrollTo(0, (scrollY + 40) % 400)
      if (now < end) return requestAnimationFrame(step)
      const gaps = times.slice(1).map((time, index) => time - times[index]).sort((a, b) => a - b)
      resolve([gaps[Math.floor(gaps.length / 2)], gaps[Math.floor(gaps.length * 0.99)], gaps.at(-1)])
    }
    requestAnimationFrame(step)
  })`) as Promise<[number, number, number]>
const record = async (what: string) => {
  const [median, most, longest] = await frames()
  Object.assign(results, {
    [`${what}: frame, ms`]: median,
    [`${what}: frame p99, ms`]: most,
    [`${what}: longest frame, ms`]: longest,
  })
}

await go(page, '#services')
await record('scrolling')
let at = 0
const moving = setInterval(() => {
  for (let index = 0; index < 100; index++, at = (at + 1) % count) owners[at] = nodes[(at + 1) % nodes.length]!
  feed.touch()
}, 100)
await record('scrolling while Services move')
await go(page, '#cluster')
await record('cluster view while Services move')
clearInterval(moving)
await browser.close()
server.close()
feed.stop()

console.log(table(Object.entries(results).map(([what, ms]) => [what, ms.toFixed(1)])))
mkdirSync('bench/results', { recursive: true })
writeFileSync('bench/results/console.json', JSON.stringify({ services: count, ...results }, null, 2))
