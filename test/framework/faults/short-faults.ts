/** The two ways in which a node is silent for a moment, and then goes on as before. */
import { API_SERVER, type Fault } from './kinds.ts'

export function allExcept(node: string, nodes: readonly string[]): string[] {
  return [...nodes.filter(other => other !== node), 'client', 'router', API_SERVER]
}

/** A hypervisor pauses the machine together with its kernel. */
export function pause(node: string, nodes: readonly string[]): Omit<Fault, 'id'>[] {
  return [
    { kind: 'node-hangs', on: [node] },
    { kind: 'partition', on: [node], towards: allExcept(node, nodes) },
  ]
}

export function linkFlap(node: string): Omit<Fault, 'id'>[] {
  return [{ kind: 'link-down', on: [node] }]
}
