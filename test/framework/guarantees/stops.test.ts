import { NODES } from '../faults/scenario.ts'
import { announced, at, during, endpoints, first, guarantee, second, third } from './test-histories.ts'

guarantee('stops', (breaks, holds) => {
  for (const protocol of ['layer2', 'bgp'] as const) {
    const local = { protocol, policy: 'Local' } as const
    const simulated = { ...local, simulated: { addresses: 1 } }
    const excluded = during(20, 40, 'node-excluded', [first])
    const deletedAt = (seconds: number) => [excluded, during(seconds, 50, 'node-deleted', [first])]
    holds(`there is no Node object to label: ${protocol}`, deletedAt(10), { protocol })
    breaks(`the Node object is deleted after it got the label: ${protocol}`, deletedAt(20.1), { protocol })
    breaks(`an excluded node goes on: ${protocol}`, [excluded], { protocol })
    holds(`it stops: ${protocol}`, [excluded, announced(20.5, second)], { protocol })
    holds(`it cannot know: ${protocol}`, [during(15, 45, 'api-unreachable', [first]), excluded], { protocol })
    const stopsAt = (seconds: number, reopenedAt: number, node: string) => [
      at(reopenedAt, { kind: 'watches-reopened', node }),
      excluded,
      announced(seconds, second),
    ]
    holds(`its watches are being reopened: ${protocol}`, stopsAt(22, 19.9, first), { protocol })
    breaks(`it goes on when they deliver again: ${protocol}`, stopsAt(23, 19.9, first), { protocol })
    breaks(`they delivered again before the change: ${protocol}`, stopsAt(22, 18.4, first), { protocol })
    breaks(`those of another node are being reopened: ${protocol}`, stopsAt(22, 19.9, third), { protocol })
    breaks(`a node goes on without its endpoint: ${protocol}`, [endpoints(20, second)], local)
    holds(`its Pod may still be terminating: ${protocol}`, [endpoints(20, second), announced(24, second)], local)
    breaks(`simulated Pods end at once: ${protocol}`, [endpoints(20, second), announced(24, second)], simulated)
    holds(`the policy is Cluster: ${protocol}`, [endpoints(20, second)], { protocol })
    breaks(`no endpoint is left: ${protocol}`, [endpoints(20)], { protocol })
  }
  const sharer = { name: 'local', isOlder: false }
  const sharerHasPod = at(0, { kind: 'endpoints', service: sharer.name, nodes: NODES })
  holds('the node announces it for the other Service', [sharerHasPod, endpoints(20)], { sharer })

  const returns = [during(20, 30, 'link-down', [first]), announced(20), endpoints(22, second), announced(32, second)]
  const local = { policy: 'Local', simulated: { addresses: 1 } } as const
  holds(
    'a returning node answers for an orphaned address until it has caught up',
    [...returns, announced(30.5, first)],
    local,
  )
  breaks('it does so beside the owner', [...returns, announced(30.5, first, second)], local)

  const majority = { requireMajority: true }
  const alone = during(20, 40, 'partition', [first], [second, third])
  breaks('a minority goes on', [alone], majority)
  holds('no majority is required', [alone])
  holds('BGP needs no majority', [alone], { ...majority, protocol: 'bgp' })
  holds('the node still hears another one', [during(20, 40, 'partition', [first], [second])], majority)
  const inSteps = [during(10, 60, 'partition', [first], [second]), during(20, 60, 'partition', [first], [third])]
  holds(
    'only memberlist can drop a node that it reached through another',
    [inSteps.flat(), announced(25, second)],
    majority,
  )
  breaks('it goes on for longer than memberlist needs', inSteps, majority)
  const five = { ...majority, nodes: [...NODES, 'node4', 'node5'] }
  holds('it reaches the others through one', [during(20, 40, 'partition', [first], [second, third, 'node4'])], five)
  holds('it waits for the detection time', [alone, announced(23, second)], { ...majority, detectionSeconds: 3 })

  const drained = during(20, 40, 'node-drained', [first])
  breaks('a drained node goes on', [drained])
  holds('no other node has an endpoint', [endpoints(1, first), drained], { policy: 'Local' })
  holds('a drained node keeps its routes', [drained], { protocol: 'bgp' })
})
