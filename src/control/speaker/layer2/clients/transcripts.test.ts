/** Replays transcripts.txt. */
import assert from 'node:assert/strict'
import { services } from '../../../../api/index.ts'
import { type Address, formatAddress, type Mac } from '../../../../core/ip/index.ts'
import { ClientsSetup } from '../../../../testing/speaker/clients-setup.ts'
import type { LoggedLine } from '../../../../testing/system/fake-log.ts'
import { type Replay, testTranscripts } from '../../../../testing/system/transcripts.ts'
import type { NodeVerdict } from '../../../shared/node-verdict/index.ts'
import type { Conduct } from '../../lifecycle/index.ts'
import { isStaying } from './state.ts'

/** The transcripts write 10.0.0.1 as `.1`. */
const NETWORK = '10.0.0'
const STALE = { code: 'apiServerLost', message: 'no API server' } as const

/** Each input, and what it does with the groups of its pattern. */
const INPUTS: [RegExp, (setup: ClientsSetup, ...groups: string[]) => unknown][] = [
  [/^(start|connections are kept|a wakes|explain)$/, () => {}],
  [/^a starts beside others$/, ({ lifecycle }) => lifecycle.set({ isColdStart: false })],
  [/^a is (sure|unsure|changing)$/, ({ lifecycle }, certainty) => lifecycle.set({ certainty } as Conduct)],
  [/^a is (cut off|connected)$/, ({ lifecycle }, how) => lifecycle.set({ isCutOff: how === 'cut off' })],
  [/^a is asked to announce$/, ({ lifecycle }) => lifecycle.announceAgain.notify()],
  [/^a shuts down$/, ({ parts }) => parts.stop()],
  [/^a loses the API server$/, ({ lifecycle }) => lifecycle.set({ staleness: STALE })],
  [/^(\w) loses the API server$/, ({ speakers }, node) => speakers.withoutApi.add(node)],
  [/^API requests fail$/, ({ watches }) => watches.fail()],
  [/^API requests succeed$/, ({ watches }) => watches.catchUp()],
  [/^API requests take (\d+)$/, ({ watches }, ms) => Object.assign(watches, { delayMs: Number(ms) })],

  [/^(\w) joins$/, ({ speakers }, node) => speakers.add(node)],
  [/^(\w) dies$/, ({ speakers }, node) => speakers.remove(node, 'dead')],
  [/^(\w) leaves$/, ({ speakers }, node) => speakers.remove(node, 'left')],
  [/^(\w) stops$/, ({ speakers, clock }, node) => speakers.remove(node, 'left', clock.monotonic())],
  [/^(\w) reports news$/, ({ speakers }, node) => speakers.setInterfaces(node, ['eth0'])],
  [/^(\w+) claims (\S+)$/, claim],
  [/^(\w) answers on no link$/, ({ parts }, node) => parts.responder.losePreviousOwner(node)],
  [/^probes find (\w) (\w+)$/, ({ probes }, node, code) => probes.get(node)!({ code, message: code } as NodeVerdict)],

  [/^order (.+)$/, (setup, nodes) => Object.assign(setup, { order: nodes.split(' ') })],
  [/^Node (\w) is deleted$/, ({ nodes }, node) => nodes.delete(node)],
  [/^Node (\w) is created$/, ({ nodes }, node) => nodes.add(node)],
  [
    /^(\w+) has (.+)$/,
    ({ services }, name, ends) =>
      services.set(
        name,
        ends.split(' ').map(end => NETWORK + end),
      ),
  ],
  [/^(\w+) is (edited|deleted and created)$/, changeService],
]

function claim({ parts }: ClientsSetup, host: string, end: string): void {
  parts.responder.receive({ ip: NETWORK + end, mac: host as Mac, interface: 'eth0', count: 1 })
}

function changeService({ parts: { kube, layer2 } }: ClientsSetup, name: string, how: string): void {
  const metadata = { namespace: 'default', name }
  kube.put(services, { metadata, spec: {} })
  if (how === 'edited') return
  kube.remove(services, metadata)
  layer2.deleteBalancer(`default/${name}`)
}

function apply(setup: ClientsSetup, input: string): void {
  const row = INPUTS.find(([pattern]) => pattern.test(input))
  assert.ok(row, `"${input}" is no input`)
  const [pattern, perform] = row
  perform(setup, ...pattern.exec(input)!.slice(1))
}

/** The event, with its reason or its number of addresses. */
function describeLine({ fields: { event, reason, addresses } }: LoggedLine): string {
  return [event, reason, addresses].filter(Boolean).join(' ')
}

class TrackerReplay implements Replay {
  readonly #setup: ClientsSetup
  /** By addresses: the seconds at which their packets were repeated. */
  readonly #repetitions = new Map<string, number[]>()
  #passRequests = 0
  #isPassDue = false
  #probed = ''

  constructor(firstLine: string) {
    this.#setup = new ClientsSetup({ keepsConnections: firstLine.includes('connections are kept') })
    this.#setup.tracker.passRequests.add(() => {
      this.#passRequests++
      this.#isPassDue = true
    })
    Object.assign(this.#setup.parts.responder, { repeat: (addresses: Address[]) => this.#noteRepetition(addresses) })
  }

  async run(nowMs: number, text: string): Promise<string> {
    const { clock } = this.#setup
    const inputs = text === '' ? [] : text.split(', ')
    const applyAll = () => {
      for (const input of inputs) apply(this.#setup, input)
    }
    if (inputs.includes('a wakes')) {
      clock.after(0, applyAll)
      clock.stall(nowMs - clock.monotonic())
    } else {
      await this.#waitUntil(nowMs)
      applyAll()
    }
    this.#isPassDue ||= inputs.length > 0
    await this.#waitUntil(nowMs)
    if (text === 'explain') return this.#setup.tracker.viewOf('default/web').message
    return [this.#describeClients(), ...this.#takeEffects()].join('; ').replaceAll(NETWORK, '')
  }

  async #waitUntil(endMs: number): Promise<void> {
    const { clock } = this.#setup
    for (;;) {
      await new Promise(resolve => setImmediate(resolve))
      if (this.#isPassDue) {
        this.#isPassDue = false
        await this.#setup.pass()
      }
      const remainingMs = endMs - clock.monotonic()
      if ((clock.next ?? Infinity) > remainingMs) return clock.advance(remainingMs)
      clock.advance(clock.next!)
    }
  }

  #noteRepetition(addresses: readonly Address[]): void {
    if (addresses.length === 0) return
    const key = addresses.map(formatAddress).join(' ')
    this.#repetitions.set(key, [...(this.#repetitions.get(key) ?? []), this.#setup.clock.monotonic() / 1000])
  }

  #describeClients(): string {
    const { services, tracker } = this.#setup
    const all = [...services.keys()].map(name => tracker.of(`default/${name}`))
    const descriptions = all.map(clients => {
      if (isStaying(clients)) return `with ${clients.with.join(' or ')} (${clients.why})`
      return clients.at === 'moving' ? `moving (${clients.why})` : clients.at
    })
    return descriptions.join(', ')
  }

  /** What has happened since the last line. */
  #takeEffects(): string[] {
    const { parts, probes, watches, clock } = this.#setup
    const { responder, log } = parts
    const probed = [...probes.keys()].join(' ')
    const macs = responder.rows.flatMap(row => row.previousMacs ?? []).map(mac => ` as ${mac}`)
    const logged = log.lines.splice(0).map(describeLine)
    const effects = [
      ...Array(this.#passRequests).fill('pass'),
      responder.updates > 0 && `table ${responder.table.join(', ') || 'empty'}${macs.join('')}`,
      probed !== this.#probed && `probes ${probed || 'end'}`,
      responder.reannounced.length > 0 && `announces ${responder.reannounced.splice(0).join(' ')}`,
      ...[...this.#repetitions].map(([addresses, seconds]) => `repeats ${addresses} at ${seconds.join(' ')}`),
      watches.requests > 0 && `API requests: ${watches.requests}`,
      logged.length > 0 && `logs ${logged.join(', ')}`,
      clock.armed === 0 && 'no timer',
    ]
    this.#passRequests = 0
    this.#probed = probed
    this.#repetitions.clear()
    responder.updates = 0
    watches.requests = 0
    return effects.filter(Boolean)
  }
}

testTranscripts(new URL('transcripts.txt', import.meta.url), firstLine => new TrackerReplay(firstLine))
