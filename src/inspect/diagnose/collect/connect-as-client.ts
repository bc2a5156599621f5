/** Connects to the Service from the machine that runs `metallbctl`, if that is the client. */
import { tryConnection } from '../../../control/speaker/probe/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import type { Clock, StreamPort } from '../../../ports/index.ts'
import { addressesOf, type ClientConnection, type ServiceFacts, serviceNamed } from '../facts.ts'
import { isAnnouncing, nodeWith } from './probers.ts'

export interface ThisMachine {
  /** The addresses of each interface. */
  readonly interfaces: readonly (readonly string[])[]
  sourceFor(address: string): Promise<string | undefined>
  readonly streams: Pick<StreamPort, 'connect'>
  readonly clock: Clock
}

const MAX_PORTS = 16

/** Undefined if nothing was tried. A node is no client: its kube-proxy forwards the connection past MetalLB. */
export async function connectAsClient(
  machine: ThisMachine,
  key: string,
  { cluster, answers, probes, client = '' }: ServiceFacts,
): Promise<ClientConnection[] | undefined> {
  const ofInterface = machine.interfaces.find(addresses => addresses.includes(client))
  if (ofInterface === undefined || nodeWith(client, cluster.snapshot.nodes) !== undefined) return undefined
  if (probes === undefined || !answers.views.some(isAnnouncing)) return undefined

  const service = serviceNamed(key, cluster)
  const address = service && addressesOf({ service }).find(ip => ip.includes(':') === client.includes(':'))
  const ports = (service?.spec?.ports ?? []).filter(({ protocol = 'TCP' }) => protocol === 'TCP').slice(0, MAX_PORTS)
  if (address === undefined || ports.length === 0) return undefined

  const source = await machine.sourceFor(address)
  const route = source === undefined || ofInterface.includes(source) ? {} : { otherSource: source }
  return Promise.all(
    ports.map(async ({ port }) => {
      const target = { address: parseAddress(address)!, port, source: parseAddress(client)! }
      const first = await tryConnection(target, source !== undefined, machine)
      // One lost connection is no proof, for instance over Wi-Fi.
      const outcome = first.reaction === 'answers' ? first : await tryConnection(target, source !== undefined, machine)
      return { address, port, ...route, ...outcome }
    }),
  )
}
