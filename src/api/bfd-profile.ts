/** metallb.io/v1beta1 BFDProfile. */
import type { KubeObject, ResourceType } from '../core/kubernetes/object.ts'
import { crdVersion, defineCrd, flag, int32, NO_STATUS, record } from './schema.ts'

/** Absent fields use the defaults of the BFD implementation. */
export interface BFDProfileResource extends KubeObject {
  spec?: {
    /** In milliseconds, like all intervals. */
    receiveInterval?: number
    transmitInterval?: number
    detectMultiplier?: number
    echoInterval?: number
    echoMode?: boolean
    passiveMode?: boolean
    minimumTtl?: number
  }
}

export const bfdProfiles: ResourceType<BFDProfileResource> = {
  group: 'metallb.io',
  version: 'v1beta1',
  kind: 'BFDProfile',
  plural: 'bfdprofiles',
  namespaced: true,
}

const interval = (description: string) => int32(description, { minimum: 10, maximum: 60000 })

export const bfdProfileSpec = record(
  {
    detectMultiplier: int32('Packets that may be lost before the session is down; 3 if not set.', {
      minimum: 2,
      maximum: 255,
    }),
    receiveInterval: interval('Shortest interval between packets that can be received, milliseconds; 300 if not set.'),
    transmitInterval: interval('Shortest interval between packets that are sent, milliseconds; 300 if not set.'),
    minimumTtl: int32('Multihop sessions only: lowest TTL that is accepted.', { minimum: 1, maximum: 254 }),
    echoInterval: interval('Shortest interval between echo packets that can be handled, milliseconds.'),
    echoMode: flag('Send echo packets; not possible with IPv6.'),
    passiveMode: flag('Wait for the peer to start the session.'),
  },
  'Timers and modes of the BFD session.',
)

export const bfdProfileCrd = defineCrd(bfdProfiles, [
  crdVersion('v1beta1', true, {
    description: 'Settings of BFD sessions, for BGPPeers to refer to.',
    properties: { spec: bfdProfileSpec, status: NO_STATUS },
    columns: [
      { name: 'Passive Mode', type: 'boolean', jsonPath: '.spec.passiveMode' },
      { name: 'Transmit Interval', type: 'integer', jsonPath: '.spec.transmitInterval' },
      { name: 'Receive Interval', type: 'integer', jsonPath: '.spec.receiveInterval' },
      { name: 'Multiplier', type: 'integer', jsonPath: '.spec.detectMultiplier' },
    ],
  }),
])
