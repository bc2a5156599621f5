/** A node keeps its link, and loses all frames in one direction: also those of the client and of the API server. */
import type { Fault } from '../framework/faults/kinds.ts'
import { Dice } from '../framework/faults/scenario.ts'
import { allExcept } from '../framework/faults/short-faults.ts'
import type { Scenario } from './scenario.ts'

const ONE_WAY_STREAM = 0x165667b1

/** Gives half of the one-way losses one of these two forms. Its own dice leave the rest as it is. */
export function withLostDirections({ setup, schedule }: Scenario): Scenario {
  const dice = new Dice(setup.seed ^ ONE_WAY_STREAM)
  const changed = schedule.map(fault => {
    if (fault.kind !== 'one-way-loss' || dice.chance(0.5)) return fault
    const loss = dice.pick([cannotSend, cannotReceive])
    return { ...fault, ...loss(dice.pick(setup.nodes), setup.nodes) }
  })
  return { setup, schedule: changed }
}

export function cannotSend(node: string, nodes: readonly string[]): Omit<Fault, 'id'> {
  return { kind: 'one-way-loss', on: [node], towards: allExcept(node, nodes) }
}

export function cannotReceive(node: string, nodes: readonly string[]): Omit<Fault, 'id'> {
  return { kind: 'one-way-loss', on: allExcept(node, nodes), towards: [node] }
}
