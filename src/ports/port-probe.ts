/** Finds out whether a program behind a TCP port runs. A kernel also accepts connections for a program that hangs. */
import type { StreamEndpoint } from './stream.ts'

export const KUBELET_PORT = 10_250
export const KUBE_PROXY_PORT = 10_256

export interface ProbedPort extends StreamEndpoint {
  /** `http` requests /healthz. `tls` only makes the handshake, and sends no credentials. */
  readonly protocol: 'http' | 'tls'
}

/** `accepted` is followed by `responded` if the program runs. Other errors than a refusal are not reported. */
export type PortAnswer = 'refused' | 'accepted' | 'responded'

/** Opens one connection, and returns a function that closes it. No answer comes before that has been returned. */
export type PortProbe = (target: ProbedPort, answered: (answer: PortAnswer) => void) => () => void
