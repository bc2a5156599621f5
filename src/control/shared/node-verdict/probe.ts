/** One probe of another node: do its kubelet and its kube-proxy respond? */
import {
  type Clock,
  KUBE_PROXY_PORT,
  KUBELET_PORT,
  type PortAnswer,
  type PortProbe,
  type ProbedPort,
  type StreamEndpoint,
} from '../../../ports/index.ts'

export const PROGRAMS = ['kubelet', 'kube-proxy'] as const
export type Program = (typeof PROGRAMS)[number]

/** How far a connection to each program got. */
export type ProbeResult = Readonly<Record<Program, PortAnswer | 'silent'>>

/** An address of the node. */
export type Host = Omit<StreamEndpoint, 'port'>

export interface ProbeOptions {
  readonly portProbe: PortProbe
  readonly kubeProxyPort?: number | undefined
  /** Whether a node without that port serves worse than this one. Absent: it does. */
  readonly needsKubeProxy?: () => boolean
  readonly clock: Clock
}

/** A program has this long to respond. Upstream moves the addresses of a silent speaker after 5 s or more. */
export const RESPONSE_MS = 3500
/** A kernel has this long to accept or refuse a connection. */
export const CONNECT_MS = 500
/** TCP repeats a lost SYN only after a second, so each step opens a new connection until the kernel answers. */
const STEP_MS = 100

const PROGRESS = ['silent', 'refused', 'accepted', 'responded']

/** A node that `wasUnreachable` gets one connection for each address and port, because a lost SYN changes nothing. */
export async function probeNode(
  hosts: readonly Host[],
  options: ProbeOptions,
  wasUnreachable = false,
): Promise<ProbeResult> {
  const probe = (port: number, protocol: ProbedPort['protocol']) =>
    probePort(
      hosts.map(host => ({ ...host, port, protocol })),
      options,
      wasUnreachable,
    )
  const [kubelet, kubeProxy] = await Promise.all([
    probe(KUBELET_PORT, 'tls'),
    probe(options.kubeProxyPort ?? KUBE_PROXY_PORT, 'http'),
  ])
  return { kubelet, 'kube-proxy': kubeProxy }
}

/** Tries the targets in turn. */
function probePort(
  targets: readonly ProbedPort[],
  { portProbe, clock }: ProbeOptions,
  wasUnreachable: boolean,
): Promise<ProbeResult[Program]> {
  return new Promise(resolve => {
    const connections: { answer: ProbeResult[Program]; readonly close: () => void }[] = []
    let best: ProbeResult[Program] = 'silent'
    let timer = clock.after(0, () => step(0))

    function end(): void {
      timer.cancel()
      for (const { close } of connections) close()
      resolve(best)
    }

    function connect(): void {
      const index = connections.length
      const close = portProbe(targets[index % targets.length]!, answer => {
        connections[index]!.answer = answer
        if (PROGRESS.indexOf(answer) > PROGRESS.indexOf(best)) best = answer
        if (!connections.some(connection => connection.answer === 'accepted')) end()
      })
      connections.push({ answer: 'silent', close })
    }

    // Time is counted in steps. After a stall of this process, answers that wait are thus read before it is over.
    function step(elapsedMs: number): void {
      if (elapsedMs >= (best === 'silent' ? CONNECT_MS : RESPONSE_MS)) {
        end()
        return
      }
      const hasTriedAll = () => wasUnreachable && connections.length >= targets.length
      if (best === 'silent' && elapsedMs < CONNECT_MS - STEP_MS && !hasTriedAll()) connect()
      const waitMs = best === 'silent' && hasTriedAll() ? CONNECT_MS - elapsedMs : STEP_MS
      timer = clock.after(waitMs, () => step(elapsedMs + waitMs))
    }
  })
}
