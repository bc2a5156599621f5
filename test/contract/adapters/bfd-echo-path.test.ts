import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { after, before, describe, test } from 'node:test'
import { echoPath } from '../../../src/adapters/linux/bfd/echo-socket.ts'
import { RouteQuery } from '../../../src/adapters/linux/netlink/route-query.ts'
import { parseAddress } from '../../../src/core/ip/index.ts'
import type { LivenessTarget } from '../../../src/ports/index.ts'
import { enterFreshNetwork } from '../../framework/lab/fresh-network.ts'
import { whyNoRoot } from '../../framework/skip.ts'

const ip = (text: string) => parseAddress(text)!

const CASES: [name: string, target: Partial<LivenessTarget>, device?: string, local?: string][] = [
  ['without an interface or source, the route decides', {}, 'eth0', '192.0.2.10'],
  ['a configured interface is used', { interface: 'eth1' }, 'eth1', '192.0.2.11'],
  ['the source address of the control packets is used', { local: ip('10.9.9.9') }, 'eth0', '10.9.9.9'],
  ['there is none to a peer behind a router', { peer: ip('203.0.113.1') }],
  ['there is none to a peer without a route', { peer: ip('198.51.100.1') }],
  ['there is none from an address that the host does not have', { local: ip('192.0.2.99') }],
  ['there is none on an interface that does not exist', { interface: 'eth7' }],
  ['there is none to an address of this host', { peer: ip('10.9.9.9') }],
]

describe('the path of BFD echo packets', { skip: whyNoRoot() ?? false }, () => {
  let query: RouteQuery
  before(() => {
    enterFreshNetwork()
    const setup = `
      link set lo up
      addr add 10.9.9.9/32 dev lo
      link add eth0 type veth peer name eth1
      link set eth0 up
      link set eth1 up
      addr add 192.0.2.10/24 dev eth0
      addr add 192.0.2.11/24 dev eth1
      route add 203.0.113.0/24 via 192.0.2.1`
    execFileSync('ip', ['-batch', '-'], { input: setup })
    query = new RouteQuery()
  })
  after(() => query?.close())

  for (const [name, target, device, local] of CASES)
    test(name, () => {
      const path = echoPath(query, { peer: ip('192.0.2.1'), multihop: false, ...target })
      if (device === undefined) assert.equal(path, undefined)
      else {
        const { index, mac } = query.link(device)
        assert.deepEqual(path, { index, mac, local: ip(local!) })
      }
    })
})
