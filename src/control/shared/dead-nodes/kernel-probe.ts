/**
 * Finds out whether the kernel of another node answers. An accepted and a refused TCP connection both show that it
 * does.
 */
import type { Address } from '../../../core/ip/index.ts'
import type { Clock, Stream, StreamPort } from '../../../ports/index.ts'

/**
 * Firewalls of clusters usually leave these ports open. Those of the speaker would not do: the listen queue of a frozen
 * speaker fills up, and the kernel then drops connection requests.
 */
const KUBE_PROXY_PORT = 10_256
const KUBELET_PORT = 10_250
export const PROBED_PORTS = [KUBE_PROXY_PORT, KUBELET_PORT]

/**
 * The ports of each step. TCP repeats a lost request only after a second, so each step opens new connections. Kubelet
 * comes second, because it logs every connection without a TLS handshake. The last step only waits.
 */
const STEPS = [[KUBE_PROXY_PORT], PROBED_PORTS, PROBED_PORTS, PROBED_PORTS, []]
const STEP_MS = 100

/** True at the first answer from any address, false after half a second without one. */
export function kernelAnswers(addresses: readonly Address[], streams: StreamPort, clock: Clock): Promise<boolean> {
  return new Promise(resolve => {
    const connections: Stream[] = []
    let timer = clock.after(0, () => step(0))

    function end(answered: boolean): void {
      timer.cancel()
      for (const connection of connections) connection.destroy()
      resolve(answered)
    }

    const events = {
      connected: () => end(true),
      data: () => {},
      drained: () => {},
      closed: (_message: string, code?: string) => {
        if (code === 'ECONNREFUSED') end(true)
      },
    }

    // Each step has its own timer. After a stall of this process, answers that wait are thus read before the time is
    // over.
    function step(index: number): void {
      const ports = STEPS[index]
      if (ports === undefined) {
        end(false)
        return
      }
      for (const port of ports)
        for (const address of addresses) connections.push(streams.connect({ address, port }, events))
      timer = clock.after(STEP_MS, () => step(index + 1))
    }
  })
}
