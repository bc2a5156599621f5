/** The addresses of the machines. Nodes are named node1, node2 and so on. */
import { type Mac, parseAddress } from '../../../src/core/ip/index.ts'
import type { NetworkInterface } from '../../../src/ports/index.ts'

/** The observer sits beside the client. Replies to its requests must not refresh the client's cache. */
const OTHERS: Readonly<Record<string, number>> = { client: 251, observer: 252, router: 253 }

const numberOf = (machine: string) => OTHERS[machine] ?? Number(machine.slice('node'.length))

export const nodeNames = (count: number): string[] => Array.from({ length: count }, (_, i) => `node${i + 1}`)
export const addressOf = (machine: string): string => `10.0.0.${numberOf(machine)}`
export const address6Of = (machine: string): string => `2001:db8::${numberOf(machine)}`
export const macOf = (machine: string): Mac =>
  `02:00:00:00:00:${numberOf(machine).toString(16).padStart(2, '0')}` as Mac

export function interfaceOf(machine: string): NetworkInterface {
  return {
    index: 1,
    name: 'eth0',
    mac: macOf(machine),
    up: true,
    carrier: true,
    broadcast: true,
    noArp: false,
    addresses: [
      { address: parseAddress(addressOf(machine))!, length: 16 },
      { address: parseAddress(address6Of(machine))!, length: 64 },
      { address: parseAddress(`fe80::${numberOf(machine)}`)!, length: 64 },
    ],
  }
}
