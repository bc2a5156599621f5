/**
 * BGP sessions in frr-k8s mode: the speaker writes an FRRConfiguration, and frr-k8s reports the states of the sessions.
 */

import { type FRRConfigurationResource, frrConfigurations, type NodeResource } from '../../../api/index.ts'
import { Listeners, Subscriptions } from '../../../core/collections/listeners.ts'
import { acceptsPrepend, familiesOf, frrTextFindings, type Peer, zoneOf } from '../../../core/config/index.ts'
import { formatPrefix, type Prefix, parsePrefix } from '../../../core/ip/index.ts'
import { apiVersionOf, type OwnerReference } from '../../../core/kubernetes/object.ts'
import { worded } from '../../../core/reasons/reason.ts'
import {
  type Clock,
  type EventTarget,
  type Informer,
  isTransient,
  type KubeApi,
  type Task,
} from '../../../ports/index.ts'
import {
  type ConfigRefusal,
  type NeighborState,
  type SessionCause,
  type SessionView,
  type UnsentRoute,
  unsentFields,
} from '../../../speaker-api/index.ts'
import {
  type BgpBackend,
  BgpReporter,
  missingState,
  OTHER_FAMILY,
  type Peers,
  peerText,
  type ReporterOptions,
  type Routes,
  routeState,
} from '../bgp/index.ts'
import type { FrrK8sReports } from './reports.ts'
import { specOf } from './spec.ts'
import { ConfigurationWriter, type Desired } from './writer.ts'

export interface FrrK8sOptions extends ReporterOptions {
  /** Where frr-k8s reads its configurations and Secrets. */
  readonly frrNamespace: string
  /** Passes `passwordSecret` on by name even if frr-k8s reads Secrets of another namespace. */
  readonly secretPassThrough: boolean
  readonly routes: Routes
  readonly nodes: Informer<NodeResource>
  readonly configurations: Informer<FRRConfigurationResource>
  readonly reports: FrrK8sReports
  readonly kube: KubeApi
  readonly clock: Clock
}

const SHUT_DOWN = "another FRRConfiguration shuts the neighbor down in the node's FRR"
const REPORTED = 'as frr-k8s reported within the last 2 minutes'

/** The name is the same as upstream's. */
export function configurationName(node: string): string {
  return `metallb-${node}`
}

export class FrrK8sSessions implements BgpBackend, Task {
  readonly name = 'frr-k8s'
  readonly #options: FrrK8sOptions
  readonly #reporter: BgpReporter
  readonly #writer: ConfigurationWriter
  readonly #listeners = new Listeners<void>()
  readonly #refusals = new Listeners<ConfigRefusal | undefined>()
  #peers: Peers = { peers: [], bfdProfiles: [] }
  /** Peers that frr-k8s cannot have a session with, with the reason. */
  #missing: ReadonlyMap<string, string> = new Map()
  /** The routes in the FRRConfiguration as `PEER PREFIX`: as last written, and as being written. */
  #written: ReadonlySet<string> = new Set()
  #writing: ReadonlySet<string> = new Set()
  #hostname: string | undefined
  #complete = false
  /** Why the FRRConfiguration could not be written. */
  #unwritten: ConfigRefusal | undefined
  /** Whether the write was refused, which retries alone do not cure. */
  #isRefused = false
  #problem: ConfigRefusal | undefined
  readonly #subscriptions = new Subscriptions()

  constructor(options: FrrK8sOptions) {
    this.#options = options
    this.#reporter = new BgpReporter(options)
    const { node, frrNamespace } = options
    this.#writer = new ConfigurationWriter({
      ...options,
      ref: { name: configurationName(node), namespace: frrNamespace },
      desired: () => this.#desired(),
      onDropped: fields => {
        const message = `Node "${node}": the CRD of frr-k8s lacks ${fields.join(', ')}: upgrade frr-k8s`
        options.recorder.event(targetOf(options), 'Warning', 'frrFieldsDropped', message)
      },
      onResult: error => {
        const hadFailed = this.#unwritten !== undefined
        if (error === undefined) this.#written = this.#writing
        this.#unwritten = error && {
          code: 'writeFailed',
          ...worded({ statement: 'the FRRConfiguration cannot be written', cause: error.message }),
        }
        this.#isRefused = error !== undefined && !isTransient(error)
        this.#look()
        // While writes fail, the peers take only the routes that were written before.
        if (hadFailed !== (error !== undefined)) this.#listeners.notify()
      },
    })
  }

  start(): void {
    const { nodes, node, reports } = this.#options
    this.#subscriptions.add(
      nodes.subscribe(({ kind, object: { metadata } }) => {
        if (metadata.name !== node || kind === 'deleted') return
        const hostname = metadata.labels?.['kubernetes.io/hostname'] ?? node
        if (hostname === this.#hostname) return
        this.#hostname = hostname
        this.#writer.changed(true)
      }),
      reports.subscribe(() => this.#look()),
    )
    this.#writer.start()
  }

  /** The configuration and its routes stay, and the next speaker process takes them over. */
  async stop(): Promise<void> {
    this.#subscriptions.end()
    await this.#writer.stop()
  }

  setPeers(config: Peers): void {
    this.#peers = config
    this.#missing = this.#reporter.refusalsAmong(config.peers, problemOf)
    this.#reporter.keepOnly(config.peers)
    this.#writer.changed(true)
    this.#listeners.notify()
  }

  routesChanged(prefixes: readonly Prefix[]): void {
    this.#writer.changed(prefixes.some(prefix => this.#isWithdrawn(prefix)))
  }

  #isWithdrawn(prefix: Prefix): boolean {
    const text = formatPrefix(prefix)
    const { routes } = this.#options
    return this.#peers.peers.some(
      ({ name }) => this.#writing.has(`${name} ${text}`) && routes.routeFor(name, prefix) === undefined,
    )
  }

  complete(): void {
    this.#complete = true
    this.#writer.changed(true)
  }

  takes(name: string, prefix: Prefix): boolean {
    const peer = this.#peers.peers.find(one => one.name === name)
    return peer !== undefined && this.#whyNot(peer, prefix) === undefined
  }

  subscribe(listener: () => void): () => void {
    return this.#listeners.add(listener)
  }

  /** Calls the listener when the configuration is refused, and with undefined when it is used again. */
  onRefusal(listener: (why: ConfigRefusal | undefined) => void): () => void {
    return this.#refusals.add(listener)
  }

  state(): NeighborState[] {
    const states = this.#peers.peers.map((peer): NeighborState => {
      const { state, bfd, why, cause } = this.#sessionWith(peer)
      const prepends = acceptsPrepend(peer) && !this.#writer.dropped.includes('withAsPathPrepend')
      const routes = [...this.#options.routes.routesFor(peer.name)].map(({ prefix, attributes }) => {
        const { communities, localPref, prepend } = attributes // the others have no field in an FRRConfiguration
        const written = { communities, ...(localPref && { localPref }), ...(prepends && prepend && { prepend }) }
        return routeState({ prefix, attributes: written }, this.#whyNot(peer, prefix)?.message)
      })
      const profile = this.#peers.bfdProfiles.find(({ name }) => name === peer.bfdProfile)
      return {
        ...missingState(peer, why),
        cause,
        state,
        by: 'frr-k8s',
        sent: {},
        received: {},
        routes,
        ...(bfd && profile && { bfd: { profile, state: bfd } }),
        prefixesWanted: routes.length,
        prefixesSent: state === 'established' ? routes.filter(({ notSent }) => notSent === undefined).length : 0,
      }
    })
    return states.sort((a, b) => (a.name < b.name ? -1 : 1))
  }

  view(name: string, prefixes: readonly string[]): SessionView {
    const peer = this.#peers.peers.find(one => one.name === name)
    if (peer === undefined) return { peer: name, state: 'idle', notSent: [] }
    const { state, bfd, cause, why = state === 'established' ? undefined : REPORTED } = this.#sessionWith(peer)
    return {
      peer: name,
      state,
      ...(why !== undefined && { why, cause }),
      ...unsentFields(prefixes, text => this.#whyNot(peer, parsePrefix(text)!)),
      ...(peer.bfdProfile && bfd && { bfd }),
    }
  }

  #sessionWith(peer: Peer): { state: string; bfd?: 'up' | 'down'; why?: string; cause?: SessionCause } {
    const missing = this.#missing.get(peer.name)
    if (missing !== undefined) return { state: 'idle', why: missing, cause: 'notStarted' }
    const { reports } = this.#options
    const session = reports.sessionWith(peer)
    if (session?.state === 'established') return session
    if (this.#problem)
      return { state: 'unknown', ...session, why: this.#problem.message, cause: 'configurationRefused' }
    if (reports.shutsDown(peer)) return { state: 'idle', why: SHUT_DOWN, cause: 'shutDownHere' }
    const unread = 'the speaker cannot read the BGPSessionStates of frr-k8s'
    return session ?? { state: 'unknown', why: reports.known ? 'frr-k8s has not reported the session' : unread }
  }

  /** Why the prefix is not advertised to the peer. Until frr-k8s reports, what is written counts as advertised. */
  #whyNot(peer: Peer, prefix: Prefix): UnsentRoute['reason'] | undefined {
    const missing = this.#missing.get(peer.name)
    if (missing !== undefined) return { message: missing }
    if (!familiesOf(peer).includes(prefix.family)) return { message: OTHER_FAMILY }
    if (this.#unwritten !== undefined)
      return this.#written.has(`${peer.name} ${formatPrefix(prefix)}`) ? undefined : this.#unwritten
    return this.#problem === undefined || this.#options.reports.runs(prefix) ? undefined : this.#problem
  }

  #desired(): Desired | undefined {
    const { node, nodes, routes, frrNamespace, namespace, secretPassThrough } = this.#options
    if (!this.#complete || this.#hostname === undefined) return undefined
    const peers = this.#peers.peers.filter(({ name }) => !this.#missing.has(name))
    const advertised = peers.flatMap(({ name }) =>
      [...routes.routesFor(name)].map(({ prefix }) => `${name} ${formatPrefix(prefix)}`),
    )
    this.#writing = new Set(advertised)
    const uid = nodes.get({ name: node })?.metadata.uid
    const owner: OwnerReference | undefined = uid ? { apiVersion: 'v1', kind: 'Node', name: node, uid } : undefined
    const options = { hostname: this.#hostname, secretsByName: secretPassThrough || frrNamespace === namespace }
    return { spec: specOf({ ...this.#peers, peers }, routes, options), ...(owner && { owner }) }
  }

  /** Logs, records and passes on what has changed in the reports. */
  #look(): void {
    const problem = this.#isRefused ? this.#unwritten : this.#options.reports.problem
    if (problem?.message !== this.#problem?.message) {
      this.#problem = problem
      this.#reportProblem(problem?.message)
      this.#refusals.notify(problem)
      this.#listeners.notify()
    }
    for (const peer of this.#peers.peers) {
      const state = this.#options.reports.sessionWith(peer)?.state
      if (state !== undefined) this.#reporter.observed(peer, state, `it is ${state}`)
    }
  }

  #reportProblem(problem: string | undefined): void {
    const { log, recorder, node } = this.#options
    if (problem === undefined) {
      log.recovered({ op: 'frr-k8s' })
      log.info({ op: 'frr-k8s', event: 'configurationAccepted', msg: 'frr-k8s uses the configuration again' })
      return
    }
    log.error({
      op: 'frr-k8s',
      error: problem,
      msg: 'frr-k8s does not use the new configuration and keeps the last good one',
    })
    const named = this.#peers.peers.filter(peer => isNamedIn(problem, peer))
    for (const target of [targetOf(this.#options), ...named.map(peer => this.#reporter.targetOf(peer))])
      recorder.event(target, 'Warning', 'frrConfigurationRefused', `Node "${node}": ${problem}`)
  }
}

function targetOf({ node, frrNamespace: namespace }: FrrK8sOptions): EventTarget {
  const apiVersion = apiVersionOf(frrConfigurations)
  return { apiVersion, kind: 'FRRConfiguration', namespace, name: configurationName(node) }
}

/** A peer whose protection frr-k8s does not support gets no session, rather than an unprotected one. */
function problemOf(peer: Peer): string | undefined {
  if (peer.aoKeys) return 'frr-k8s mode has no TCP-AO'
  if (peer.ttlSecurityHops) return 'frr-k8s mode has no TTL security'
  if (zoneOf(peer.endpoint)) return 'frr-k8s mode cannot name the link of an address: write only spec.interface'
  return frrTextFindings(peer)[0]?.message
}

/** Each finds whole names, so that 10.0.0.1 is not found in 10.0.0.10, nor eth1 in eth1.100. */
const NAMES = { ipv4: /\d+(\.\d+){3}/g, ipv6: /\b[\da-f]+(::?[\da-f]+)+/g, interface: /\w+([.-]\w+)*/g }

/** frr-k8s reports a problem only as text. */
function isNamedIn(problem: string, { endpoint }: Peer): boolean {
  const names = problem.match(NAMES['address' in endpoint ? endpoint.address.family : 'interface'])
  return names?.includes(peerText(endpoint)) === true
}
