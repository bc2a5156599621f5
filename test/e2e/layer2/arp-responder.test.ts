// The ARP side of the layer 2 responder, in its own process and network namespace, tested by a client on the same
// segment.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { formatAddress, type Mac, parseAddress } from '../../../src/core/ip/index.ts'
import { waitFor } from '../../../src/lab/wait.ts'
import { REPLY, REQUEST } from '../../../src/protocols/arp/index.ts'
import { buildSegment, Client, Node, tearDown } from '../../framework/lab/arp-segment.ts'
import { backlogDrops } from '../../framework/lab/backlog.ts'
import { whyNoRoot } from '../../framework/skip.ts'

/** Longer than the thread sleeps by itself. */
const PAUSE_MS = 2000

describe('the ARP responder', { skip: whyNoRoot() ?? false }, () => {
  let client: Client
  let a: Node
  let b: Node

  before(async () => {
    buildSegment()
    client = new Client()
    ;[a, b] = await Promise.all([Node.start('a'), Node.start('b')])
  })
  after(tearDown)

  test('a new address is announced repeatedly, only its owner answers arping, and packets are counted', async () => {
    client.clear()
    const announce = () => Promise.all([a.update(['10.77.0.240', 'all']), b.update(['10.77.0.241', 'all'])])
    await client.untilLastRound('10.77.0.240', announce)
    const output = execFileSync('arping', ['-c', '5', '-W', '0.05', '-i', 'eth0', '10.77.0.240'], { encoding: 'utf8' })
    const macs = [...output.matchAll(/from ([0-9a-f:]{17})/g)].map(([, mac]) => mac)
    assert.deepEqual(macs, Array(5).fill(a.mac()))
    assert.match(output, /5 packets received, +0% unanswered \(0 extra\)/)
    const senders = client.gratuitous('10.77.0.240')
    assert.deepEqual(new Set(senders), new Set([a.mac()]))
    assert.deepEqual(new Set(client.gratuitous('10.77.0.241')), new Set([b.mac()]))
    assert.deepEqual(await counted(a, '10.77.0.240', senders.length, 5), {
      requests_received: 5,
      responses_sent: 5,
      gratuitous_sent: senders.length,
    })
    assert.ok(await a.line(({ fields }) => /sending response/.test(String((fields as { msg?: string })?.msg))))
  })

  async function ignored(reason: string): Promise<number> {
    const key = `metallb_layer2_requests_ignored_total{interface="eth0",reason="${reason}"}`
    const from = a.lines.length
    a.send({ do: 'metrics' })
    return ((await a.line(line => line.metrics !== undefined, from)).metrics as Record<string, number>)[key] ?? 0
  }

  /** The counters of the address, as soon as they include this many gratuitous packets and responses. */
  async function counted(node: Node, ip: string, gratuitous: number, responses = 0): Promise<Record<string, number>> {
    const key = (name: string) => `metallb_layer2_${name}{ip="${ip}"}`
    const line = await waitFor(() => {
      node.send({ do: 'metrics' })
      const latest = node.lines.filter(({ metrics }) => metrics !== undefined).at(-1)?.metrics as Record<string, number>
      const count = (name: string) => latest?.[key(name)] ?? 0
      return count('gratuitous_sent') >= gratuitous && count('responses_sent') >= responses && latest
    }, `${gratuitous} packets counted`)
    const names = ['requests_received', 'responses_sent', 'gratuitous_sent']
    return Object.fromEntries(names.map(name => [name, line[key(name)]!]))
  }

  test('1,000 new addresses are all announced before any is repeated, also on a link that is too slow', async t => {
    const addresses = Array.from({ length: 1000 }, (_, n) => `10.78.${n >> 8}.${n & 255}`)
    const tc = (words: string) => execFileSync('tc', ['-n', a.namespace, 'qdisc', ...words.split(' ')])
    tc('add dev eth0 root tbf rate 4mbit burst 2k limit 1m')
    t.after(async () => {
      await a.update()
      tc('del dev eth0 root')
    })
    client.clear()
    await a.update(...addresses.map((ip): [string, 'all'] => [ip, 'all']))
    const announced = () =>
      client
        .listen()
        .filter(({ operation }) => operation === REQUEST)
        .map(({ senderIp }) => formatAddress(senderIp))
        .filter(ip => ip.startsWith('10.78.'))
    await waitFor(() => announced().length >= addresses.length, 'the first announcements')
    assert.equal(new Set(announced().slice(0, addresses.length)).size, addresses.length)
  })

  test('an old owner no longer replies after the update that removes the address', async () => {
    await a.update(['10.77.0.250', 'all'])
    assert.equal(await client.resolve('10.77.0.250'), a.mac())
    await a.update()
    client.clear()
    await b.update(['10.77.0.250', 'all'])
    await waitFor(() => client.gratuitous('10.77.0.250').length >= 2, 'gratuitous ARP of the new owner')
    assert.equal(await client.resolve('10.77.0.250'), b.mac())
    assert.ok(!client.answers('10.77.0.250').includes(a.mac()))
    await b.update()
  })

  test('an address is answered only on its interfaces, also on one that is added later', async () => {
    await a.update(['10.77.0.251', ['eth9']], ['10.77.0.252', 'all'])
    client.clear()
    client.sendRequest('10.77.0.251')
    assert.equal(await client.resolve('10.77.0.252'), a.mac())
    assert.deepEqual(client.answers('10.77.0.251'), [])
    a.addInterface('eth9')
    assert.equal(await client.resolve('10.77.0.251'), a.mac('eth9'))
    await a.line(({ interfaces }) => (interfaces as string[])?.includes('eth9')) // the main thread is notified too
    a.setLink('eth9', 'down')
  })

  test('after an interface comes back or changes its MAC, announcements and answers have the current MAC', async () => {
    await a.update(['10.77.0.240', 'all'])
    const from = a.lines.length
    a.setLink('eth0', 'down')
    await a.logged('deleteARPResponder', from)
    client.clear()
    a.setLink('eth0', 'up')
    await a.logged('createARPResponder', from)
    await waitFor(() => client.gratuitous('10.77.0.240').includes(a.mac()), 'an announcement')
    assert.equal(await client.resolve('10.77.0.240'), a.mac())

    const mac = '02:42:0a:4d:00:99' as Mac
    a.setLink('eth0', 'address', mac)
    await waitFor(() => client.gratuitous('10.77.0.240').includes(mac), 'an announcement')
    assert.equal(await client.resolve('10.77.0.240'), mac)
  })

  test('an interface that is a bridge port has no responder', async () => {
    await b.update(['10.77.0.253', 'all'])
    const from = b.lines.length
    execFileSync('ip', ['-n', b.namespace, 'link', 'add', 'br0', 'type', 'bridge'])
    b.setLink('eth0', 'master', 'br0')
    await b.logged('deleteARPResponder', from)
    b.setLink('eth0', 'nomaster')
    assert.equal(await client.resolve('10.77.0.253'), b.mac())
  })

  test('ARP requests are answered while the main thread is blocked', async () => {
    await a.update(['10.77.0.240', 'all'])
    await client.resolve('10.77.0.240')
    const from = a.lines.length
    a.send({ do: 'block', ms: 1000 })
    await a.line(({ blocking }) => blocking === true, from)
    for (let count = 0; count < 20; count++) await client.resolve('10.77.0.240')
    assert.ok(
      !a.lines.slice(from).some(({ blocking }) => blocking === false),
      'the main thread must still be blocked after twenty replies',
    )
    await a.line(({ blocking }) => blocking === false, from)
  })

  test('10,000 requests that arrive in a pause of the process fit its buffer, and get no late answer', async () => {
    await a.update(['10.77.0.240', 'all'])
    await client.resolve('10.77.0.240')
    const { pid } = a.child
    const threads = () =>
      readdirSync(`/proc/${pid}/task`).map(id => readFileSync(`/proc/${pid}/task/${id}/stat`, 'utf8'))
    a.child.kill('SIGSTOP')
    await waitFor(() => threads().every(line => line.split(') ')[1]?.startsWith('T')), 'every thread to stop')
    client.clear()
    const before = backlogDrops()
    for (let asked = 0; asked < 10_000; asked++) client.sendRequest('10.77.0.240')
    await sleep(PAUSE_MS)
    a.child.kill('SIGCONT')
    await waitFor(async () => (await ignored('missed')) + backlogDrops() - before >= 10_000, 'all to be counted')
    assert.deepEqual(client.answers('10.77.0.240'), [])
    await client.resolve('10.77.0.240')
  })

  test('gratuitous ARP of another host for an announced address is reported once per second with a count', async () => {
    const senderIp = parseAddress('10.77.0.240')!
    const senderMac = '02:00:00:00:00:66' as Mac
    const targetMac = 'ff:ff:ff:ff:ff:ff' as Mac
    const claimAddress = () => client.send({ operation: REPLY, senderMac, senderIp, targetMac, targetIp: senderIp })
    const reports = () => a.lines.flatMap(({ claim }) => claim ?? []) as { count: number }[]
    for (let sent = 0; sent < 10; sent++) claimAddress()
    const { claim } = await a.line(line => line.claim !== undefined)
    assert.deepEqual(claim, { ip: '10.77.0.240', mac: senderMac, interface: 'eth0', count: 1 })
    let more = 0
    await waitFor(() => {
      if (reports().length === 1) claimAddress()
      more++
      return reports()[1]
    }, 'the claims of the next second')
    assert.ok(reports()[1]!.count > 9 && reports()[1]!.count <= 9 + more, `${reports()[1]!.count} of ${9 + more}`)
  })

  test('requests for unknown addresses are counted by interface and reason', async () => {
    const count = () => ignored('announceIP')
    const before = await count()
    for (let asked = 0; asked < 7; asked++) client.sendRequest('10.77.0.199')
    for (let now = before; now < before + 7; now = await count());
  })

  test('a worker that crashes is restarted and answers for the current addresses', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'dying-worker-'))
    for (const name of ['1', '2']) writeFileSync(join(directory, name), '')
    const worker = new URL('./dying-worker.ts', import.meta.url)
    const node = await Node.start('c', { worker, env: { DYING_WORKER: directory } })
    const died = node.lines.filter(({ fields }) => /died, restarting/.test(String((fields as { msg?: string })?.msg)))
    assert.equal(died.length, 2)
    await node.update(['10.77.0.230', 'all'])
    assert.equal(await client.resolve('10.77.0.230'), node.mac())
    node.child.kill('SIGKILL')
    rmSync(directory, { recursive: true })
  })

  test('the responder works with the capability NET_RAW only', async () => {
    const only = ['--inh-caps', '+net_raw', '--ambient-caps', '+net_raw', '--bounding-set', '-all,+net_raw']
    // Without further capabilities, other users may be unable to read the sources.
    const owner = String(statSync(import.meta.filename).uid)
    const node = await Node.start('d', { wrapper: ['setpriv', '--reuid', owner, '--clear-groups', ...only] })
    assert.match(readFileSync(`/proc/${node.child.pid}/status`, 'utf8'), /^CapEff:\s+0+2000$/m, 'NET_RAW is bit 13')
    await node.update(['10.77.0.231', 'all'])
    assert.equal(await client.resolve('10.77.0.231'), node.mac())
    const from = node.lines.length
    node.send({ do: 'stop' })
    const { stopped } = await node.line(line => line.stopped !== undefined, from)
    assert.ok((stopped as Record<string, number>)['metallb_layer2_responses_sent{ip="10.77.0.231"}']! > 0)
    client.clear()
    client.sendRequest('10.77.0.231')
    await client.resolve('10.77.0.240')
    assert.deepEqual(client.answers('10.77.0.231'), [], 'a stopped responder does not reply')
    if (node.child.exitCode === null) await once(node.child, 'exit')
    assert.equal(node.child.exitCode, 0)
  })

  for (const [how, code] of [
    ['exit', 0],
    ['throw', 1],
  ] as const)
    test(`the process ends while its worker waits for packets (${how})`, { timeout: 60_000 }, async () => {
      const node = await Node.start(how)
      node.send({ do: how })
      const [exitCode] = await once(node.child, 'exit')
      assert.equal(exitCode, code)
    })
})
