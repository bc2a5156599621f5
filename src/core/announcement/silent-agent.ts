/** A node whose agent does not answer would reset the connections of the former owner, so it takes nothing from it. */
import { type Reason, worded } from '../reasons/reason.ts'

export function staysForAgent(owner: string, winner: string): Reason {
  return {
    code: 'nodeAgentSilent',
    ...worded({
      statement: `node ${owner} keeps the address for now`,
      cause: `the node agent on node ${winner} does not answer, so a move would reset connections`,
      fix: 'the address moves when that agent works',
    }),
    object: { kind: 'Node', name: winner },
  }
}
