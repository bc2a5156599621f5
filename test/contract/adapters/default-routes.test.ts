import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { type TestContext, test } from 'node:test'
import { LinuxDefaultRoutes, readGateways } from '../../../src/adapters/linux/index.ts'
import { NETLINK_ROUTE, NetlinkClient } from '../../../src/adapters/linux/netlink/request.ts'
import { listRoutes } from '../../../src/adapters/linux/netlink/routing-messages.ts'
import { hasRouteTo } from '../../../src/adapters/system/udp.ts'
import { formatAddress } from '../../../src/core/ip/index.ts'
import { enterFreshNetwork } from '../../framework/lab/fresh-network.ts'
import { whyNoRoot } from '../../framework/skip.ts'

/** A fresh network with two links. The functions run commands of `ip`, and return the next hops after them. */
function network(t: TestContext) {
  enterFreshNetwork()
  const routes = new LinuxDefaultRoutes()
  t.after(() => routes.close())
  const after = (...commands: string[]) => {
    execFileSync('ip', ['-batch', '-'], { input: commands.join('\n') })
    return routes.nextHops()
  }
  const textsAfter = (...commands: string[]) =>
    after(...commands)
      .map(
        hop => `${hop.family} ${formatAddress(hop.gateway)} ${hop.interfaceIndex}${hop.isInMainTable ? '' : ' other'}`,
      )
      .sort()
  const links = [
    'link add left index 7 type veth peer name right index 8',
    'link set left addrgenmode none',
    'link set right addrgenmode none',
    'link set left up',
    'link set right up',
  ]
  assert.deepEqual(textsAfter(...links, 'addr add 192.0.2.10/24 dev left', 'addr add 10.0.0.10/24 dev right'), [])
  return { routes, after, textsAfter }
}

test("the next hops of the kernel's default routes, as they change", { skip: whyNoRoot() ?? false }, t => {
  const { routes, after, textsAfter } = network(t)
  const both = textsAfter(
    'route add default nexthop via 192.0.2.1 nexthop via 10.0.0.1',
    'route add default dev left metric 3',
  )
  assert.deepEqual(both, ['ipv4 10.0.0.1 8', 'ipv4 192.0.2.1 7'])
  const listed = routes.nextHops()
  assert.equal(after('route add 203.0.113.0/24 via 10.0.0.2'), listed, 'another route is no reason to list all')
  const others = textsAfter(
    'route replace 0.0.0.0/0 via inet6 fe80::1 dev left',
    'route add ::/0 via fe80::2 dev left',
    'route add default via 10.0.0.3 table 9',
  )
  assert.deepEqual(others, ['ipv4 10.0.0.3 8 other', 'ipv4 fe80::1 7', 'ipv6 fe80::2 7'])
  assert.deepEqual(textsAfter('addr flush dev right'), others.slice(1), 'the kernel removes the route without a word')
})

for (const mode of [0, 1])
  test(`gateways of nexthop objects, with nexthop_compat_mode=${mode}`, { skip: whyNoRoot() ?? false }, t => {
    const { routes, after, textsAfter } = network(t)
    execFileSync('sysctl', ['-qw', `net.ipv4.nexthop_compat_mode=${mode}`])
    const all = textsAfter(
      'nexthop add id 1 via 192.0.2.1 dev left',
      'nexthop add id 2 via fe80::1 dev right',
      'nexthop add id 3 group 1/2',
      'route add 0.0.0.0/0 nhid 3',
      'route add ::/0 nhid 2',
    )
    assert.deepEqual(all, ['ipv4 192.0.2.1 7', 'ipv4 fe80::1 8', 'ipv6 fe80::1 8'])

    const netlink = new NetlinkClient(NETLINK_ROUTE)
    t.after(() => netlink.close())
    const { via } = listRoutes(netlink).find(({ family, isDefault }) => family === 'ipv4' && isDefault)!
    const gateways = via.map(({ gateway }) => gateway && formatAddress(gateway))
    assert.deepEqual(gateways, ['192.0.2.1', undefined], "the return path gets those of the route's family")

    const listed = routes.nextHops()
    assert.equal(after('nexthop add id 4 via 10.0.0.4 dev right'), listed, 'another object is no reason to list all')
    assert.deepEqual(textsAfter('nexthop replace id 1 via 192.0.2.2 dev left'), all.with(0, 'ipv4 192.0.2.2 7'))
    assert.deepEqual(textsAfter('nexthop del id 2'), ['ipv4 192.0.2.2 7'])
    assert.deepEqual(textsAfter('nexthop del id 3'), [])
  })

test('a host has a route only once the kernel has one for it', { skip: whyNoRoot() ?? false }, async () => {
  enterFreshNetwork()
  assert.deepEqual([await hasRouteTo('203.0.113.1'), await hasRouteTo('api.example.com')], [false, true])
  execFileSync('ip', ['-batch', '-'], { input: 'link set lo up\naddress add 203.0.113.2/24 dev lo' })
  assert.equal(await hasRouteTo('203.0.113.1'), true)
})

test('the gateways of default routes are read from a limited number of routes', { skip: whyNoRoot() ?? false }, t => {
  network(t).after(
    'nexthop add id 4 via 192.0.2.1 dev left',
    'route add default nhid 4',
    'addr add fd00::10/64 dev left nodad',
    'route add default via fd00::1 table 7',
    ...Array.from({ length: 200 }, (_, index) => `route add 1.0.${index}.0/24 via 10.0.0.9`),
    ...Array.from({ length: 200 }, (_, index) => `route add fd01:${index}::/64 via fd00::9 table 7`),
  )
  assert.deepEqual(readGateways().map(formatAddress), ['192.0.2.1', 'fd00::1'])
  assert.deepEqual(readGateways(50).map(formatAddress), ['192.0.2.1'])
})
