/** The steps of the demo. Each checks the result that it prints, and rejects if the cluster does not reach it. */

import { style, table } from '../../adapters/system/terminal.ts'
import { services } from '../../api/kubernetes/index.ts'
import { saysConnectionsAreKept } from '../cluster/return-path-pods.ts'
import { type Failover, measureFailover } from '../faults/failover.ts'
import { isInstalled } from '../host/tools.ts'
import type { Lab } from '../lab.ts'
import { nodeCommand } from '../programs.ts'
import { waitFor } from '../wait.ts'
import { moveDuringDownload, whyNotKept } from './download.ts'
import { BACK_ENDS, DEMO_MANIFEST } from './manifest.ts'

/** `fetch` retries for this long. A new process for each attempt would be too slow on a busy machine. */
const FETCH_MS = '60000'

/** As with high availability. */
export const DEMO_SPEAKER_FLAGS = ['--keep-connections-port=7948']

type Print = (text: string) => void

export async function runDemo(lab: Lab, print: Print): Promise<void> {
  const obstacle = await whyNotKept(lab)
  await lab.keepConnections.start()
  await applyManifest(lab, print)
  const address = await waitForAddress(lab, print)
  await fetchPages(lab, print, address)
  await showOwner(lab, print, address)
  print(heading('A download goes on while its address moves (the option keepConnections)'))
  if (obstacle === undefined) {
    await moveDuringDownload(lab, line => print(indent(line)), address)
    for (const { name } of lab.plan.nodes)
      await waitFor(() => saysConnectionsAreKept(lab.logs(`speaker-${name}`)), `${name} to keep connections`)
  } else {
    print(indent(`skipped: ${obstacle}\nWithout kept connections, the failover below first rules out a pause.`))
  }
  await loseOwner(lab, print, address)
}

async function applyManifest(lab: Lab, print: Print): Promise<void> {
  const kubectl = isInstalled('kubectl')
  const how = kubectl ? 'kubectl apply -f -' : 'kubectl not found, using the built-in client'
  print(heading(`A pool, an advertisement, a Service with three back ends (${how})`))
  const apply = async () => {
    if (!kubectl) return await lab.apply(DEMO_MANIFEST).then(() => 'applied')
    const { code, stdout, stderr } = await lab.kubectl(['apply', '-f', '-'], { input: DEMO_MANIFEST })
    if (code !== 0) throw new Error(stderr.trim())
    return stdout
  }
  const output = await untilDone(apply, 'the API server to accept the objects')
  if (kubectl) print(indent(output))
}

async function waitForAddress(lab: Lab, print: Print): Promise<string> {
  const ref = { namespace: 'default', name: 'web' }
  const began = performance.now()
  const address = await waitFor(async () => {
    const { status } = await lab.kube.get(services, ref)
    return status?.loadBalancer?.ingress?.[0]?.ip
  }, 'the controller to give Service default/web an address')
  const owner = await waitFor(() => lab.owner(address), `a speaker to answer ARP for ${address}`)
  const took = Math.round(performance.now() - began)
  print(heading(`Service default/web has the address ${style(address, 'green')}`))
  print(`  announced by ${owner} after ${took} ms`)
  return address
}

async function fetchPages(lab: Lab, print: Print, address: string): Promise<void> {
  const url = `http://${address}/`
  print(heading(`The client fetches ${url} until every back end has responded`))
  const missing = new Set(BACK_ENDS)
  while (missing.size > 0) {
    const page = await untilDone(
      async () => {
        const { code, stdout, stderr } = await lab.client.exec(nodeCommand('fetch', [url, FETCH_MS]))
        if (code !== 0) throw new Error(stderr.trim())
        return stdout
      },
      `a response from ${[...missing].join(' or ')}`,
    )
    print(indent(page))
    missing.delete(/pod=(\S+)/.exec(page)?.[1] ?? '')
  }
}

async function showOwner(lab: Lab, print: Print, address: string): Promise<void> {
  print(heading(`Which node announces the address: arping ${address} from the client`))
  const { answers, mac } = await untilDone(async () => {
    const { stdout, stderr } = await lab.client.exec(['arping', '-c', '3', '-w', '3', '-i', 'eth0', address])
    const macs = [...new Set([...stdout.matchAll(/from ([0-9a-f:]{17})/g)].map(([, mac]) => mac))]
    if (macs.length === 0) throw new Error(stderr.trim() || 'no reply')
    if (macs.length > 1) throw new Error(`replies came from ${macs.join(' and ')}`)
    return { answers: stdout, mac: macs[0] }
  }, `exactly one node to answer ARP for ${address}`)
  print(indent(answers))
  const owner = lab.machines.find(machine => machine.mac === mac)
  if (owner === undefined) throw new Error(`${mac} answers for ${address} and belongs to no node`)
  print(`  ${mac} is ${style(owner.name, 'green')}, the only node that answered`)
}

async function loseOwner(lab: Lab, print: Print, address: string): Promise<void> {
  print(heading('The node fails (kill -9 and links down) while the client sends a request every 20 ms'))
  const failover = await measureFailover(lab, address)
  const { before, after } = failover
  print(timeline(failover))
  const answered = failover.attempts.filter(({ error }) => error === undefined).length
  print(heading('The outage for the client'))
  const rows = [
    ['owner before', `${before} ${lab.node(before).mac}`],
    ['owner after', `${after} ${lab.node(after).mac}`],
    ['requests', `${failover.attempts.length}, ${answered} successful`],
    ['outage', `${Math.round(failover.outageMs)} ms, the longest time without a response`],
  ]
  print(table(rows, '  '))
}

/** Retries the work until it succeeds. Rejects with the last error after the timeout. */
async function untilDone<T>(work: () => Promise<T>, what: string): Promise<T> {
  let failure = ''
  const attempt = async () => {
    try {
      return { result: await work() }
    } catch (error) {
      failure = (error as Error).message
      return undefined
    }
  }
  const done = await waitFor(attempt, what).catch(error => {
    throw new Error(`${(error as Error).message}: ${failure}`)
  })
  return done.result
}

function timeline({ before, after, killedAt, lastResponse, arpUpdatedAt, firstResponse }: Failover): string {
  const moments: [number, string][] = [
    [lastResponse, `last response through ${before}`],
    [killedAt, `${before} is killed`],
    [arpUpdatedAt, `the client's ARP table has ${after}`],
    [firstResponse, `first response through ${after}`],
  ]
  moments.sort(([a], [b]) => a - b)
  return moments.map(([at, what]) => `${signed(at - killedAt).padStart(10)} ms  ${what}`).join('\n')
}

const signed = (ms: number) => `${ms < 0 ? '-' : '+'}${Math.abs(ms).toFixed(0)}`
const heading = (text: string) => `\n${style(text, 'bold')}`
const indent = (text: string) => text.trimEnd().replace(/^/gm, '  ')
