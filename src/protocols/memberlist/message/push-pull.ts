import type { SpeakerLiveness } from '../../../ports/index.ts'
import type { Reader, Writer } from '../../bytes/index.ts'
import { PacketError } from '../errors.ts'
import { bool, Fields, int, text, writeStruct } from '../msgpack.ts'
import { type NodeRecord, readRecord, recordFields } from './alive.ts'

/** The full state of a node. */
export interface PushPull {
  readonly kind: 'pushPull'
  readonly join: boolean
  readonly nodes: readonly NodeState[]
}

export interface NodeState extends NodeRecord {
  readonly name: string
  readonly state: SpeakerLiveness
}

/** The index of each is its number on the wire. */
export const STATES = ['alive', 'suspect', 'dead', 'left'] as const

/** Well above the 4096 nodes that are kept. */
const MAX_NODES = 16_384
const MAX_USER_STATE = 20 * 1024 * 1024

export function writePushPull(to: Writer, { join, nodes }: PushPull): void {
  writeStruct(to, { Join: bool(join), Nodes: int(nodes.length), UserStateLen: int(0) })
  for (const node of nodes)
    writeStruct(to, { Name: text(node.name), State: int(STATES.indexOf(node.state)), ...recordFields(node) })
}

/** Skips the state of other applications' delegates. */
export function readPushPull(from: Reader): PushPull {
  const header = Fields.read(from)
  const count = header.uint('Nodes', MAX_NODES)
  const userState = header.uint('UserStateLen', MAX_USER_STATE)
  const nodes: NodeState[] = []
  while (nodes.length < count) nodes.push(readNode(from))
  if (from.remaining < userState)
    throw new PacketError('TRUNCATED', 'the user state is shorter than its length field says')
  from.skip(userState)
  return { kind: 'pushPull', join: header.bool('Join'), nodes }
}

function readNode(from: Reader): NodeState {
  const fields = Fields.read(from)
  return { name: fields.text('Name'), ...readRecord(fields), state: STATES[fields.uint('State', STATES.length - 1)]! }
}
