/** A node keeps its link, and loses all frames in one direction: also those of the client and of the API server. */
import { API_SERVER, type Fault } from '../framework/faults/kinds.ts'

export function cannotSend(node: string, nodes: readonly string[]): Omit<Fault, 'id'> {
  return { kind: 'one-way-loss', on: [node], towards: allExcept(node, nodes) }
}

export function cannotReceive(node: string, nodes: readonly string[]): Omit<Fault, 'id'> {
  return { kind: 'one-way-loss', on: allExcept(node, nodes), towards: [node] }
}

function allExcept(node: string, nodes: readonly string[]): string[] {
  return [...nodes.filter(other => other !== node), 'client', 'router', API_SERVER]
}
