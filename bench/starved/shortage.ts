/** Takes CPU time away from running processes, with the cgroups that a kubelet would make. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { Cgroup } from '../cgroup.ts'

export interface Shortage {
  /** With a request, the process competes with a busy Pod on a saturated node. */
  readonly kind: 'limit' | 'request'
  readonly millicores: number
}

/** As in the event `cpu-shortage` of the comparison with upstream. */
const NODE_MILLICORES = 500
const BUSY_REQUEST_MILLICORES = 100

/** Each process is a Pod of its own, on one node. Pods without a request share the smallest weight. */
export async function during<T>(shortage: Shortage, pids: readonly number[], work: () => Promise<T>): Promise<T> {
  const node = new Cgroup('metallb-bench-starved')
  node.limit(NODE_MILLICORES)
  const group = node.child('metallb')
  if (shortage.kind === 'request') group.request(shortage.millicores * pids.length)
  const pods = pids.map(pid => {
    const pod = group.child(String(pid))
    pod[shortage.kind](shortage.millicores)
    pod.add(pid)
    return pod
  })
  const stopBusyPod = shortage.kind === 'request' ? startBusyPod(node) : undefined
  try {
    return await work()
  } finally {
    await stopBusyPod?.()
    for (const cgroup of [...pods, group, node]) cgroup.remove()
  }
}

function startBusyPod(node: Cgroup): () => Promise<void> {
  const pod = node.child('busy')
  pod.request(BUSY_REQUEST_MILLICORES)
  const loop = spawn('sh', ['-c', 'while :; do :; done'])
  pod.add(loop.pid!)
  return async () => {
    loop.kill()
    await once(loop, 'exit')
    pod.remove()
  }
}
