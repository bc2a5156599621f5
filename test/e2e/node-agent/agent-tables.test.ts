/** The node agent's tables beside saved firewalls and other releases, with the real kernel and `nft`. */
import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { before, beforeEach, describe, test } from 'node:test'
import { LinuxAvoidance } from '../../../src/adapters/linux/avoid-dead-nodes/index.ts'
import { LinuxNodeNetwork } from '../../../src/adapters/linux/index.ts'
import { LinuxPassing } from '../../../src/adapters/linux/keep-connections/index.ts'
import { removeUnknownTables } from '../../../src/adapters/linux/nftables/index.ts'
import { reset } from '../../../src/adapters/linux/nftables/packets.ts'
import { tablesNamed } from '../../../src/adapters/linux/nftables/synced-table.ts'
import { HOOKS } from '../../../src/adapters/linux/nftables/table.ts'
import { LinuxPing } from '../../../src/adapters/linux/ping/index.ts'
import { LinuxReturnPath } from '../../../src/adapters/linux/return-path/index.ts'
import { type Address, parseAddress, parseMac, prefixOf } from '../../../src/core/ip/index.ts'
import { parseReservation } from '../../../src/core/return-path/index.ts'
import { enterFreshNetwork } from '../../framework/lab/fresh-network.ts'
import { NFT_1_1 } from '../../framework/programs.ts'
import { inRelease } from '../../framework/routers/frr-releases.ts'
import { whyNoRoot, whyNotInstalled } from '../../framework/skip.ts'

/** The name is as long as Linux allows. */
const LINK = { index: 7, name: 'enp129s0f1.4000', up: true, addresses: [] }
const { index } = LINK
const ROUTER = '02:00:00:00:00:01'
const ADDRESSES = ['203.0.113.1', '2001:db8::1'].map(text => parseAddress(text)!)
const plus = (address: Address, offset: bigint): Address => ({ ...address, value: address.value + offset })
const FRONTENDS = ADDRESSES.map(address => ({ address, protocol: 'tcp' as const, port: 80 }))
const HELD = ADDRESSES.map(address => ({ index, address }))
const ROUTES = HELD.map(held => ({ ...held, first: plus(held.address, 1n), next: plus(held.address, 2n) }))

const sh = (script: string, input = '') => execFileSync('sh', ['-ec', script], { input, encoding: 'utf8' })
const newReturnPath = () => new LinuxReturnPath(parseReservation('0x7c', 7900, 90), new LinuxNodeNetwork())

/** Each writes all kinds of rules and elements that its feature has. */
const INSTALL = {
  ping(kernel = new LinuxPing(), addresses = ADDRESSES) {
    kernel.install({
      uplinks: [index, 99], // the second has just gone
      nodeAddresses: [plus(ADDRESSES[0]!, 9n)],
      addresses: addresses.map(address => ({ address, sources: [0, 8, 21].map(length => prefixOf(address, length)) })),
      frontends: FRONTENDS,
      aggregates: ADDRESSES.flatMap(address => [24, 28].map(length => prefixOf(address, length))),
      hosts: ADDRESSES,
    })
  },

  avoidDeadNodes() {
    const detours = FRONTENDS.flatMap(frontend => [
      { ...frontend, dead: [frontend], targets: [frontend, frontend] },
      { ...frontend, port: 81, dead: [frontend], targets: [] },
    ])
    new LinuxAvoidance(7949).install(detours)
  },

  keepConnections() {
    const kernel = new LinuxPassing(7948)
    kernel.install({ addresses: ADDRESSES, links: [index], resetsUnknown: true, routes: ROUTES })
    kernel.changeHeld({ add: HELD })
    sh(`nft add element ip metallb-keep-connections output_open '{ "${LINK.name}" }'`)
  },

  returnPath() {
    const nextHops = ADDRESSES.flatMap(({ family }) => [
      { family, link: LINK, source: 'request' as const, slot: 1, mac: parseMac(ROUTER)! },
      { family, link: LINK, source: 'default route' as const, slot: 2, gateway: { family, value: 1n } },
    ])
    const uplinks = ADDRESSES.map(address => ({ family: address.family, index, subnets: [prefixOf(address, 24)] }))
    newReturnPath().install({ nextHops, uplinks }, ADDRESSES)
  },
}

/** The sets that a process takes over, as the last release has them. */
const EARLIER_TABLES = `
table ip metallb-keep-connections {
  set lease { type ether_type; elements = { ip }; }
  set held_by_name { type ifname . ipv4_addr; elements = { "${LINK.name}" . 203.0.113.1 }; }
  map first_hop_by_name { type ifname . ipv4_addr : ipv4_addr;
    elements = { "${LINK.name}" . 203.0.113.1 : 203.0.113.2 }; }
  map next_hop_by_name { type ifname . ipv4_addr : ipv4_addr;
    elements = { "${LINK.name}" . 203.0.113.1 : 203.0.113.3 }; }
}
table ip metallb-return-path {
  set routers_by_name { type ifname . ether_addr; elements = { "${LINK.name}" . ${ROUTER} }; }
  set tunnels_by_name { type ifname; elements = { "${LINK.name}" }; }
}
`

describe("the node agent's tables", { skip: whyNoRoot() ?? whyNotInstalled('ip', 'nft', 'unshare') }, () => {
  before(() => {
    enterFreshNetwork()
    sh(`ip link add ${LINK.name} index ${index} up type bridge`)
  })
  beforeEach(() => sh('nft flush ruleset'))

  /** `saver` and `loader` are the root directories of the Debians whose `nft` runs. */
  function assertLoadsWithoutInterfaces(saver = '/', loader = saver): void {
    const run = ([program, ...args]: string[], input = '') => execFileSync(program!, args, { input, encoding: 'utf8' })
    const saved = run(inRelease(saver, ['nft', 'list', 'ruleset']))
    const load = inRelease(loader, ['nft', '--echo', '--file', '-'])
    const loaded = run(['unshare', '--net', ...load], saved)
    assert.deepEqual(loaded.match(/table ip6? \S+/g), sh('nft list tables').match(/table ip6? \S+/g))
  }

  for (const [feature, install] of Object.entries(INSTALL)) {
    const name = `a firewall that was saved with those of ${feature} loads`
    test(`${name} before the interfaces exist`, () => {
      install()
      assertLoadsWithoutInterfaces()
    })

    test(`${name} on Debian 13, also after an upgrade to it`, { skip: whyNotInstalled(NFT_1_1) }, () => {
      install()
      assertLoadsWithoutInterfaces(NFT_1_1)
      assertLoadsWithoutInterfaces('/', NFT_1_1)
    })
  }

  test('a trial leaves no table, and fails for a statement that its hook does not allow', () => {
    const [table] = tablesNamed('metallb-ping')
    const rejectingIn = (number: number) => ({
      sets: [],
      chains: [{ name: 'refuse', hook: { type: 'filter' as const, number, priority: 0 }, rules: [[reset]] }],
    })
    table!.test(rejectingIn(HOOKS.output))
    assert.throws(() => table!.test(rejectingIn(HOOKS.postrouting)), /refuses the nftables table .* with EOPNOTSUPP/)
    assert.equal(sh('nft list tables'), '')
  })

  test('a user namespace is named as the cause where it keeps rules from rewriting packets', () => {
    const inUserNamespace = (...argv: string[]) =>
      spawnSync('unshare', ['--map-root-user', '--net', ...argv], { encoding: 'utf8' })
    const mayRewrite = inUserNamespace('nft', 'table ip t { chain c { ip ttl set 1; }; }').status === 0
    const adapter = import.meta.resolve('../../../src/adapters/linux/keep-connections/index.ts')
    const trial = `new (await import('${adapter}')).LinuxPassing(7948).test()`
    const { stderr } = inUserNamespace(process.execPath, '--input-type=module', '-e', trial)
    assert.match(stderr, mayRewrite ? /^$/ : /no rule rewrite packets in a user namespace/)
  })

  test('an outdated copy that a firewall has loaded is replaced', () => {
    const kernel = new LinuxPing()
    INSTALL.ping(kernel)
    const saved = sh('nft list ruleset')
    const later = ADDRESSES.map(address => plus(address, 50n))
    INSTALL.ping(kernel, later)
    sh('nft flush ruleset; nft -f -', saved)
    INSTALL.ping(kernel, later)
    const repaired = sh('nft --handle list ruleset')
    assert.match(repaired, /203\.0\.113\.51/)
    INSTALL.ping(kernel, later)
    assert.equal(sh('nft --handle list ruleset'), repaired)
  })

  test("those of an unknown feature are removed, but neither known ones nor an administrator's", () => {
    for (const install of Object.values(INSTALL)) install()
    sh('nft add table ip metallb-firewall')
    const wanted = sh('nft list tables')
    for (const family of ['ip', 'ip6'])
      sh('nft -f -', sh(`nft list table ${family} metallb-ping`).replace('metallb-ping', 'metallb-newer'))
    assert.deepEqual(removeUnknownTables(), ['metallb-newer'])
    assert.equal(sh('nft list tables'), wanted)
  })

  test('holders and routers are taken over from the last release', () => {
    sh('nft -f -', EARLIER_TABLES)
    const passing = new LinuxPassing(7948)
    passing.install({ addresses: ADDRESSES, links: [index], resetsUnknown: true, routes: passing.leasedRoutes()! })
    INSTALL.returnPath()
    assert.deepEqual([passing.held(), passing.leasedRoutes()], [[HELD[0]], [ROUTES[0]]])
    assert.deepEqual(newReturnPath().read().senders, [
      { family: 'ipv4', index, mac: parseMac(ROUTER) },
      { family: 'ipv4', index },
    ])
    assertLoadsWithoutInterfaces()
  })
})
