/** Addresses from Debian's dnsmasq and Kea, while servers, nodes and the API server fail. */
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { describe, type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { services } from '../../../src/api/index.ts'
import { run, waitFor } from '../../../src/lab/index.ts'
import { METALLBCTL, sh } from '../../framework/lab/commands.ts'
import { DhcpLab, dhcpPoolYaml, whyNoDhcpLab } from '../../framework/lab/dhcp-lab.ts'
import { isAnswered } from '../../framework/lab/harness.ts'
import { lan, SERVERS, type ServerKind, type ServerSettings } from '../../framework/routers/dhcp-server.ts'
import { serviceYaml } from '../../framework/workloads/index.ts'

const RANGE = [30, 250] as const
/** The shortest that each server grants, or that leaves a slow machine time to renew. */
const SHORT = { dnsmasq: { leaseSeconds: 120, renewSeconds: 10 }, kea: { leaseSeconds: 24, renewSeconds: 10 } }

let labs = 0

// The tests mostly wait for leases, so two groups run at once, each with two tests in labs of their own.
describe('DHCP', { skip: whyNoDhcpLab() ?? false, concurrency: 2 }, () => {
  for (const kind of SERVERS) describe(kind, () => testsWith(kind))
  describe('other trouble', testsOfOtherTrouble)
})

async function start(t: TestContext, kind: ServerKind): Promise<DhcpLab> {
  const scene = await DhcpLab.start(`dhcpslow${++labs}`, kind)
  t.after(() => scene.close())
  return scene
}

async function sceneWith(t: TestContext, kind: ServerKind, settings: Partial<ServerSettings> = {}, annotations = '') {
  const scene = await start(t, kind)
  await scene.server.start({ range: RANGE, ...SHORT[kind], ...settings })
  await scene.lab.apply(dhcpPoolYaml(RANGE, annotations))
  return scene
}

const sleepUntil = (time = '', offsetMs = 0) => sleep(Math.max(0, Date.parse(time) + offsetMs - Date.now()))

function problem(scene: DhcpLab, service: string, reason: string) {
  return waitFor(async () => (await scene.status(service)).reason === reason, `${service} to report ${reason}`)
}

function event(scene: DhcpLab, service: string, reason: string): Promise<string> {
  return waitFor(async () => (await scene.events(service, reason)).at(-1), `the event ${reason} of ${service}`)
}

async function metallbctl({ lab }: DhcpLab, ...args: string[]): Promise<string> {
  const { stdout, stderr } = await run([...METALLBCTL, ...args], { env: { KUBECONFIG: lab.kubeconfig } })
  return stdout + stderr
}

function testsWith(kind: ServerKind): void {
  test('200 Services get addresses, all leases are renewed, and all are released', async t => {
    const scene = await start(t, kind)
    await scene.server.start({ range: RANGE, leaseSeconds: 600, renewSeconds: 90, pings: true })
    const names = Array.from({ length: 200 }, (_, index) => `s${index}`)
    await scene.lab.inBulk(async () => {
      // Without endpoints, because the lab's API server would spend most of the time on them.
      const spec = { type: 'LoadBalancer', ports: [{ port: 80 }] }
      for (const name of names)
        await scene.lab.kube.create(services, { metadata: { namespace: 'default', name }, spec })
      const began = performance.now()
      await scene.lab.apply(dhcpPoolYaml(RANGE))
      // 50 s at four a second, but dnsmasq spends 18 of every 30 s waiting for its pings.
      const addresses = await scene.served(200, 400_000)
      t.diagnostic(`200 Services had addresses after ${Math.round(performance.now() - began)} ms`)
      assert.equal(new Set(Object.values(addresses)).size, 200)
      await scene.agree()

      const granted = new Map(scene.server.leases().map(({ address, expiresAt }) => [address, expiresAt]))
      const isRenewed = () => scene.server.leases().every(one => one.expiresAt > granted.get(one.address)!)
      await waitFor(isRenewed, 'the server to renew all leases')
      assert.deepEqual(await scene.addresses(), addresses)
      assert.doesNotMatch(scene.lab.logs('controller'), /DHCPLeaseExpiring|DHCPLeaseLost/)

      await scene.remove(...names)
      await waitFor(() => scene.server.leases().length === 0, 'the server to end all leases', 60_000)
      await waitFor(async () => (await scene.leases()).length === 0, 'all DHCPLeases to be deleted')
    })
  })

  test('another node renews when the renewing node dies just before, and restarts move no address', async t => {
    const scene = await sceneWith(t, kind)
    const { lab } = scene
    await scene.create('web')
    const addresses = await scene.served(1)
    const first = await scene.status('web')
    await sleepUntil(first.renewAt, -500)
    await lab.kill(first.node!)
    await waitFor(async () => (await scene.status('web')).node !== first.node, 'another node to renew')
    const second = await scene.status('web')
    assert.equal(second.address, first.address)
    assert.ok(second.renewedAt! < first.expiresAt! && second.expiresAt! > first.expiresAt!)

    await lab.heal()
    await Promise.all([lab.stopController(), ...lab.plan.nodes.map(({ name }) => lab.stopSpeaker(name))])
    const stopped = await scene.status('web')
    await lab.restartController()
    await Promise.all(lab.plan.nodes.map(({ name }) => lab.restartSpeaker(name)))
    await waitFor(async () => (await scene.status('web')).expiresAt! > stopped.expiresAt!, 'a renewal')
    assert.deepEqual(await scene.addresses(), addresses)
    assert.deepEqual(await scene.events('web', 'ClearAssignment'), [])
    assert.ok(await isAnswered(lab.client, `http://${addresses.web}/`, 60_000))
    await scene.agree()
  })

  test('without the server the address stays until the lease ends, with a warning before', async t => {
    const scene = await sceneWith(t, kind)
    const { lab, server } = scene
    await scene.create('web')
    const { web = '' } = await scene.served(1)
    await server.kill()
    // A short lease may end while `diagnose` runs, and the status has no times then.
    const { renewAt, expiresAt } = await scene.status('web')
    await sleepUntil(renewAt)
    assert.match(
      await event(scene, 'web', 'DHCPLeaseExpiring'),
      /could not be renewed: the Service loses the address at/,
    )
    assert.notEqual(await lab.owner(web), undefined)
    await problem(scene, 'web', 'NotRenewed')
    assert.match(await metallbctl(scene, 'diagnose', 'service', 'default/web'), /could not be renewed/)

    await sleepUntil(expiresAt, -10_000)
    await scene.served(0)
    assert.ok(Date.now() >= Date.parse(expiresAt!))
    assert.match(await event(scene, 'web', 'DHCPLeaseLost'), /has expired/)
    assert.equal(await lab.owner(web), undefined)

    await server.start({ range: RANGE, ...SHORT[kind] })
    assert.deepEqual(await scene.served(1), { web })
    await waitFor(() => lab.owner(web), 'an owner')
    await scene.agree()
  })

  test('after a DHCPNAK the address is withdrawn, and the Service gets the one that is reserved for it', async t => {
    const scene = await sceneWith(t, kind, { range: [30, 99] })
    await scene.create('web')
    const { web = '' } = await scene.served(1)
    const reservation = { clientId: 'metallb/default/web', address: lan(150) }
    await scene.server.start({ range: [30, 99], ...SHORT[kind], reservation })
    assert.match(await event(scene, 'web', 'DHCPLeaseLost'), new RegExp(`has refused ${web}`))
    await waitFor(async () => (await scene.addresses()).web === reservation.address, 'the reserved address')
    assert.equal(await scene.lab.owner(web), undefined)
    await scene.agree()
  })

  test('a Service waits while the range is exhausted, and gets the address that another gives back', async t => {
    const scene = await sceneWith(t, kind, { range: [30, 31] })
    await scene.create('a', 'b')
    const { a, b } = await scene.served(2)
    await scene.create('c')
    await problem(scene, 'c', 'NoOffer')
    assert.match(await event(scene, 'c', 'AllocationFailed'), /no DHCP server offers an address/)
    await scene.remove('a')
    await waitFor(async () => (await scene.addresses()).c, 'an address of c')
    assert.deepEqual(await scene.addresses(), { b, c: a })
    await scene.agree()
  })

  test("a pool that is a small part of the server's range is served, and no other address is blocked", async t => {
    const scene = await sceneWith(t, kind)
    await scene.lab.apply(dhcpPoolYaml([240, 244]))
    await scene.create('a', 'b', 'c')
    for (const address of Object.values(await scene.served(3))) assert.match(address, /\.24[0-4]$/)
    await scene.agree()
    // Kea lists declined addresses in this file.
    assert.doesNotMatch(readFileSync(scene.server.leaseFile, 'utf8'), /192\.168\.10\.(?!24[0-4])/)
  })

  test('of two servers each keeps its own leases, and offers outside the pool are not taken', async t => {
    const scene = await sceneWith(t, kind, { range: [30, 39] })
    const other = scene.addServer(kind === 'kea' ? 'dnsmasq' : 'kea', scene.lab.client)
    await other.start({ range: [20, 29], ...SHORT[other.kind] })
    await scene.create('a', 'b', 'c', 'd', 'e')
    await scene.served(5)
    assert.deepEqual(other.leases(), [])

    await other.start({ range: [40, 49], ...SHORT[other.kind] })
    await scene.create(...Array.from({ length: 10 }, (_, index) => `s${index}`))
    const addresses = await scene.served(15)
    const since = new Date().toISOString()
    await waitFor(async () => (await scene.leases()).every(({ status }) => status!.renewedAt! > since), 'renewals')
    assert.deepEqual(await scene.addresses(), addresses)
    assert.doesNotMatch(scene.lab.logs('controller'), /DHCPLeaseLost/)
    await scene.agree([scene.server, other])
  })

  test("with the node's MAC, each Service has a lease of its own, which another node can renew", async t => {
    const scene = await sceneWith(t, kind, {}, 'metallb.io/dhcp-mac: node')
    await scene.create('a', 'b', 'c')
    const addresses = await scene.served(3)
    const { node } = await scene.status('a')
    await scene.lab.stopSpeaker(node!)
    await waitFor(async () => (await scene.leases()).every(({ status }) => status?.node !== node), 'other nodes')
    assert.deepEqual(await scene.addresses(), addresses)
    await scene.agree()
  })
}

function testsOfOtherTrouble(): void {
  test("a server that goes by the MAC alone is detected, and the nodes' leases stay as they are", async t => {
    const scene = await sceneWith(t, 'dnsmasq', {}, 'metallb.io/dhcp-mac: node')
    const { lab, server } = scene
    const end = Math.floor(Date.now() / 1000) + 3600
    const own = lab.plan.nodes.map(({ mac, address, name }) => `${end} ${mac} ${address} ${name} *`)
    await server.kill()
    writeFileSync(server.leaseFile, `${own.join('\n')}\n`)
    await server.start({ range: [11, 250], byMac: true })
    await scene.create('a', 'b')
    await problem(scene, 'a', 'NodeAddress')
    assert.match(await metallbctl(scene, 'diagnose', 'service', 'default/a'), /tells clients apart by their MAC alone/)
    assert.deepEqual(await scene.addresses(), {})

    await lab.kubectl(['annotate', '-n', 'metallb-system', 'ipaddresspool', 'lan', 'metallb.io/dhcp-mac-'])
    const addresses = Object.values(await scene.served(2))
    const lines = readFileSync(server.leaseFile, 'utf8').trim().split('\n')
    assert.deepEqual(lines.filter(line => line.includes(' node')).sort(), own)
    const granted = lines.filter(line => !own.includes(line)).map(line => line.split(' ')[2])
    assert.deepEqual(granted.sort(), addresses.sort())
  })

  test('an address that another host uses is declined', async t => {
    const scene = await sceneWith(t, 'kea', { range: [30, 31] })
    await sh(scene.lab.client, `ip address add ${lan(30)}/24 dev eth0`)
    await scene.create('web')
    await problem(scene, 'web', 'AddressInUse')
    assert.deepEqual(await scene.served(1), { web: lan(31) })
    await scene.agree()
  })

  test('without the API server for longer than a lease, the addresses are renewed and stay', async t => {
    const scene = await sceneWith(t, 'kea')
    const { lab } = scene
    await scene.create('a', 'b', 'c', 'd')
    const addresses = await scene.served(4)
    const all = Object.values(addresses)
    const owners = await Promise.all(all.map(address => waitFor(() => lab.owner(address), 'an owner')))
    const { expiresAt } = await scene.status('a')
    await lab.apiserver.stop()
    await sleepUntil(expiresAt, 35_000)
    assert.deepEqual(await Promise.all(all.map(address => lab.owner(address))), owners)
    await lab.apiserver.start()
    await scene.create('e')
    const { e: _, ...kept } = await scene.served(5)
    assert.deepEqual(kept, addresses)
    assert.doesNotMatch(lab.logs('controller'), /clearAssignment|DHCPLeaseLost/)
    await scene.agree()
  })

  test('without the controller, speakers stop announcing an address when its lease ends', async t => {
    const scene = await sceneWith(t, 'kea')
    await scene.create('web')
    const { web = '' } = await scene.served(1)
    await waitFor(() => scene.lab.owner(web), 'an owner')
    await Promise.all([scene.lab.stopController(), scene.server.kill()])
    await sleepUntil((await scene.status('web')).expiresAt, 1000)
    assert.equal(await scene.lab.owner(web), undefined)
    assert.deepEqual(await scene.addresses(), { web })
    await scene.lab.restartController()
    await scene.served(0)
  })

  test('Services that share an address have one lease, which lasts as long as one of them', async t => {
    const scene = await sceneWith(t, 'dnsmasq')
    const sharing = (name: string, port: number) =>
      serviceYaml(name, 'web', '', 'annotations: { metallb.io/allow-shared-ip: key }').replace(
        'port: 80',
        `port: ${port}`,
      )
    await scene.lab.apply(sharing('a', 80) + sharing('b', 81))
    const { a, b } = await scene.served(2)
    assert.equal(a, b)
    assert.match(await metallbctl(scene, 'explain', 'service', 'default/b'), /is leased from 192.168.10.1 as a-default/)
    await scene.remove('a')
    const since = new Date().toISOString()
    await waitFor(async () => (await scene.status('a')).renewedAt! > since, 'a renewal')
    assert.deepEqual([await scene.addresses(), scene.server.leases().length], [{ b }, 1])
    await scene.remove('b')
    await scene.agree()
  })
}
