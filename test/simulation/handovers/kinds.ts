/** The ways in which addresses come to a node from another living one. */
import { services } from '../../../src/api/index.ts'
import { PREFERRED_NODE_ANNOTATION } from '../../../src/core/kubernetes/service.ts'
import type { Fault } from '../../framework/faults/kinds.ts'
import { linkFlap, pause } from '../../framework/faults/short-faults.ts'
import type { Trial } from '../cases/trial.ts'
import { nodeNames } from '../network/plan.ts'
import { type ServicePlan, servicePlan } from '../setup.ts'

export const NODES = nodeNames(3)
/** The node that gains the addresses, and the one that has them before. */
export const [NEW, FORMER] = NODES as [string, string]

/** By their hashes, the election puts the nodes in the order of their names for each of these addresses. */
export const SERVICES: readonly ServicePlan[] = [
  servicePlan(0, 'arp'),
  servicePlan(2, 'ndp'),
  { ...servicePlan(6, 'arp'), loses: 'UDP flows' },
]

/** Its times count from the beginning of the hand-over. */
export type TimedFault = Omit<Fault, 'id'> & { readonly beginMs: number; readonly endMs: number }

export interface Handover {
  /** The node that the Services' annotation prefers at first. Otherwise `--no-fail-back` would leave them in place. */
  readonly preferred: string
  /** What takes the addresses from the new node, or brings them there. */
  readonly faults: readonly TimedFault[]
  readonly begin?: (trial: Trial) => void
  /** The speakers learn of it from the API server. */
  readonly needsApi?: true
  /** The second fault begins at each offset from the first of these to the last. */
  readonly offsetsMs: readonly [first: number, last: number]
}

const outage = (faults: readonly Omit<Fault, 'id'>[], ms: number): TimedFault[] =>
  faults.map(fault => ({ ...fault, beginMs: -ms, endMs: 0 }))

/** A speaker that kubelet would start later. The hand-over then begins at a known time. */
function startSpeaker(trial: Trial): void {
  if (trial.controlPlane.hearsKubelet(NEW)) trial.machine(NEW).startSpeaker()
}

function preferNewNode({ world: { kube } }: Trial): void {
  for (const { name } of SERVICES) {
    const service = kube.peek(services, { namespace: 'default', name })!
    const annotations = { ...service.metadata.annotations, [PREFERRED_NODE_ANNOTATION]: NEW }
    kube.put(services, { ...service, metadata: { ...service.metadata, annotations } })
  }
}

export const HANDOVERS: Readonly<Record<string, Handover>> = {
  start: {
    preferred: NEW,
    faults: [
      { kind: 'reboot', on: [NEW], beginMs: -12_000, endMs: -6000 },
      { kind: 'speaker-killed', on: [NEW], beginMs: -12_000, endMs: 0 },
    ],
    begin: startSpeaker,
    needsApi: true,
    offsetsMs: [-1500, 1500],
  },
  flap: { preferred: NEW, faults: outage(linkFlap(NEW), 2000), offsetsMs: [-2500, 2500] },
  /** It ends just before the others take the addresses that wait out a pause. */
  'long-flap': { preferred: NEW, faults: outage(linkFlap(NEW), 3400), offsetsMs: [-1500, 2500] },
  pause: { preferred: NEW, faults: outage(pause(NEW, NODES), 2000), offsetsMs: [-2500, 1500] },
  drain: {
    preferred: FORMER,
    faults: [{ kind: 'node-drained', on: [FORMER], beginMs: 0, endMs: Infinity }],
    needsApi: true,
    offsetsMs: [-1500, 500],
  },
  undrain: {
    preferred: NEW,
    faults: [{ kind: 'node-drained', on: [NEW], beginMs: -8000, endMs: 0 }],
    needsApi: true,
    offsetsMs: [-1500, 500],
  },
  move: { preferred: FORMER, faults: [], begin: preferNewNode, needsApi: true, offsetsMs: [-1500, 500] },
}
