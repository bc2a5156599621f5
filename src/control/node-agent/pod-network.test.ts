import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress } from '../../core/ip/index.ts'
import { PodNetwork } from './pod-network.ts'

test("an address is a Pod's if the Node's range has it, or a CNI's interface leads to it", () => {
  const pods = new PodNetwork({ metadata: { name: 'a' }, spec: { podCIDRs: ['10.244.1.0/24'] } })
  const isPod = (address: string, via: string) => pods.hasAddress(parseAddress(address)!, { routeTo: () => via })
  assert.equal(isPod('10.244.1.7', 'br0'), true)
  assert.equal(isPod('192.168.77.1', 'cali1a2b3c4d5e6'), true)
  assert.equal(isPod('192.168.77.1', 'eth0'), false)
})
