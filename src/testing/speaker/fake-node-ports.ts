import { formatAddress } from '../../core/ip/index.ts'
import type { Clock, PortAnswer, PortProbe } from '../../ports/index.ts'

/** The ports of kubelet and kube-proxy on other nodes. They answer after a millisecond. */
export class FakeNodePorts {
  /** Connection attempts as `address port`. */
  readonly probes: string[] = []
  readonly #clock: Clock
  open = 0
  /** How far a connection gets; undefined if it is dropped. */
  answer: (target: string) => PortAnswer | undefined = () => 'responded'

  constructor(clock: Clock) {
    this.#clock = clock
  }

  readonly portProbe: PortProbe = ({ address, port }, answered) => {
    const target = `${formatAddress(address)} ${port}`
    const answer = this.answer(target)
    this.probes.push(target)
    this.open++
    const timer = this.#clock.after(1, () => {
      if (answer === 'responded') answered('accepted')
      if (answer !== undefined) answered(answer)
    })
    return () => {
      this.open--
      timer.cancel()
    }
  }
}
