/** Weighs the observations of all tests: where are packets lost, and does that hold for clients? */
import { groupBy } from '../../../core/collections/group-by.ts'
import { countOf, crosses, indexOf, type Loss, type Observation, REPEATED, TESTS } from './model.ts'

export interface Located {
  readonly disposition: 'delivered' | 'lost' | 'unknown'
  /** The losses, in the order of the path. */
  readonly losses: readonly Loss[]
  readonly observations: readonly Observation[]
}

/** `isComplete`: no test was refused or late. */
export function locate(observations: readonly Observation[], isComplete = true): Located {
  const lost = observations.filter(flow => flow.missed !== undefined && !isControl(flow))
  const candidates = lossesAmong(lost, observations)
  const remaining = candidates.flatMap(loss =>
    loss.all.filter(flow => !candidates.some(other => other !== loss && narrows(other, flow))),
  )
  const losses = lossesAmong(remaining, observations)
    .filter(({ status }) => status !== 'pass')
    .sort((a, b) => indexOf(a.missed) - indexOf(b.missed) || b.lost - a.lost)
  const has = (wanted: Loss['status']) => losses.some(({ status }) => status === wanted)
  const isDelivered = isComplete && !has('unknown') && observations.some(isForwarded)
  return { disposition: has('fail') ? 'lost' : isDelivered ? 'delivered' : 'unknown', losses, observations }
}

/** Whether the flow got from an address of the Service to a Pod. */
export function isForwarded(flow: Observation): boolean {
  return flow.port !== undefined && crosses(flow, 'node', 'pod')
}

/** Whether some packets are lost on a link, and others on the same path are not. */
export function isSporadic({ test, end, to, hasWrongMac, passed }: Observation & Pick<Loss, 'passed'>): boolean {
  return test === 'trace' && passed > 0 && (end === 'network' ? !hasWrongMac : end === 'unknown' && to !== undefined)
}

/** Whether the flow was lost between the sender and the announcing node. */
export function isOnLink({ reached, missed }: Observation): boolean {
  return indexOf(missed!) <= indexOf('node') || reached === 'replySent'
}

const STATUSES = ['fail', 'unknown', 'warn', 'pass'] as const

function lossesAmong(lost: readonly Observation[], observations: readonly Observation[]): Loss[] {
  const keyOf = (flow: Observation) => {
    if (isSporadic({ ...flow, passed: passedBeside(flow, observations).length })) return `sporadic ${flow.sender}`
    const { test, sender, reached, missed, end, obstacle, hasWrongMac, isHeld } = flow
    // A filter in a node is the same fault before and behind the Pod network.
    const hops = end === 'node' ? flow.isAnswer : [reached, missed]
    return [test, sender, hops, end, obstacle?.why, hasWrongMac, isHeld, placeOf(flow)].join()
  }
  return [...groupBy(lost, keyOf).values()]
    .filter(group => countOf(group) >= REPEATED)
    .map(group => {
      const gravity = new Map(group.map(flow => [flow, STATUSES.indexOf(weigh(flow, observations))]))
      const all = group.toSorted((a, b) => gravity.get(a)! - gravity.get(b)! || b.count - a.count)
      return {
        ...all[0]!,
        missed: all[0]!.missed!,
        // Kernels limit the rate of ICMP errors, so most rejected packets get none.
        rejection: all.find(({ rejection }) => rejection)?.rejection,
        all,
        nodes: [...new Set(all.flatMap(({ node }) => node ?? []))].sort(),
        lost: countOf(all),
        passed: countOf([...new Set(all.flatMap(flow => passedBeside(flow, observations)))]),
        status: STATUSES[gravity.get(all[0]!)!]!,
      }
    })
}

/** The key that tells two faults at the same hop apart. */
function placeOf({ test, missed, end = 'unknown', to, obstacle, node, through, via, address }: Observation): unknown {
  if (missed === 'podReply' || test === 'local') return [to?.address, to?.port]
  if (test === 'remote') return undefined
  return test === 'trace' && end !== 'unknown' ? obstacle && node : [through, via, address]
}

function passedBeside(lost: Observation, observations: readonly Observation[]): Observation[] {
  return observations.filter(
    flow =>
      flow.missed === undefined &&
      isSameTest(flow, lost) &&
      // A router chooses the next hop by the source address.
      ((flow.from === lost.from && flow.series === lost.series) || lost.test === 'router') &&
      (lost.to === undefined || isOnLink(lost) || flow.to?.address === lost.to.address),
  )
}

/** What one lost flow means for clients. */
function weigh(lost: Observation, observations: readonly Observation[]): Loss['status'] {
  const related = observations.filter(flow => maySharePath(flow, lost))
  // A firewall may drop packets that begin within the node. Then the control flow is lost too.
  if (lost.isSpoofed && related.some(flow => isControl(flow) && flow.missed !== undefined)) return 'pass'
  const witnesses = related.filter(flow => disproves(flow, lost, observations))
  if (witnesses.some(({ sender }) => sender !== 'node')) return 'pass'
  if (witnesses.length > 0 || lost.doubt === 'notNeeded' || isFaultOfSender(lost, related)) return 'warn'
  const isConfirmed = related.some(flow => flow.sender === 'client' && !flow.doubt && contains(flow, lost))
  return lost.doubt === undefined || isConfirmed ? 'fail' : 'unknown'
}

/** Whether the witness is more like a client's flow than the lost flow, and has passed the hops of the loss. */
function disproves(witness: Observation, lost: Observation, observations: readonly Observation[]): boolean {
  if (likenessOf(witness) <= likenessOf(lost) || !crosses(witness, lost.reached, lost.missed!)) return false
  // A client that knows the MAC needs no ARP, and no client can tell who has answered it.
  if (lost.test === 'arp' || lost.end === 'diverted') return false
  if ((lost.through && !witness.through) || ((lost.to ?? lost.port) && !witness.port)) return false
  const passed = observations.filter(flow => flow.missed === undefined)
  // Unless the control is lost, a spoofed packet may only have gone round a rule for the node's interface.
  const control = observations.find(flow => isControl(flow) && maySharePath(flow, lost))
  if (witness.isSpoofed && !(control ? control.missed : lost.doubt)) return false
  // Where only some flows are lost, a witness to an unknown endpoint may have been lucky.
  if (witness.to && lost.to) return passedBeside(lost, passed).length === 0
  return !passed.some(flow => isSameTest(flow, lost))
}

function likenessOf({ sender, isSpoofed, test, port }: Observation): number {
  if (sender === 'node') return test === 'trace' && !isSpoofed ? 1 : 0
  if (sender === 'gateway') return 2
  if (isSpoofed || test === 'ping') return 3
  return port === undefined ? 4 : 5
}

/** If all packets of another node pass the link, the fault is at the sender, which clients do not need. */
function isFaultOfSender(lost: Observation, related: readonly Observation[]): boolean {
  if (lost.sender !== 'node' || lost.test === 'router' || !isOnLink(lost)) return false
  const others = related.filter(flow => isSameTest(flow, lost) && flow.from !== lost.from)
  return [...groupBy(others, ({ from }) => from).values()].some(own => own.every(({ missed }) => !missed))
}

/** Whether the loss says more exactly where the flow has ended. */
function narrows(loss: Loss, flow: Observation): boolean {
  // A captured connection is always reported, because the user has asked about it.
  if (flow.test === 'capture') return false
  // On a lossy link, a test of a few packets ends anywhere.
  if (isSporadic(loss) && loss.status === 'fail' && flow.test !== 'trace') return true
  const isAsGrave = (own: Observation) =>
    loss.status === 'fail' ||
    (own.sender === flow.sender && !own.isSpoofed && (loss.status !== 'warn' || own.from === flow.from))
  const rankOf = ({ test, isSpoofed }: Observation) => TESTS.indexOf(test) + (isSpoofed ? 0.5 : 0)
  const isBetter = (own: Observation) => !contains(own, flow) || rankOf(own) < rankOf(flow)
  // A large packet may have gone to an endpoint that no packet reaches.
  const isInside = (own: Observation) => contains(flow, own) || (flow.missed === 'fullSize' && own.sender === 'node')
  return loss.all.some(own => isInside(own) && maySharePath(own, flow) && isBetter(own) && isAsGrave(own))
}

function contains({ reached, missed }: Observation, inner: Observation): boolean {
  return missed !== undefined && indexOf(reached) <= indexOf(inner.reached) && indexOf(inner.missed!) <= indexOf(missed)
}

function isControl({ sender, isSpoofed = false }: Observation): boolean {
  return isSpoofed && sender === 'node'
}

const PATH_FIELDS = ['through', 'address', 'port', 'protocol'] as const
const TEST_FIELDS = ['test', 'sender', 'isSpoofed', 'via', ...PATH_FIELDS] as const

function isSameTest(a: Observation, b: Observation): boolean {
  return TEST_FIELDS.every(field => a[field] === b[field])
}

/** Whether two flows agree in every field of the path that both have. */
function maySharePath(a: Observation, b: Observation): boolean {
  const agree = (value: unknown, other: unknown) => value === undefined || other === undefined || value === other
  return (
    PATH_FIELDS.every(field => agree(a[field], b[field])) &&
    agree(a.to?.address, b.to?.address) &&
    agree(a.to?.port, b.to?.port)
  )
}
