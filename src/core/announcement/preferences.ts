/** Rules that pass a candidate over for a better one. No rule removes the last candidate. */
import { memoized } from '../collections/memoized.ts'
import { PREFERRED_NODE_ANNOTATION, type Service } from '../kubernetes/service.ts'
import type { Reason } from '../reasons/reason.ts'
import { type Admitted, objectOf } from './admission.ts'
import type { ClusterState } from './cluster-state.ts'
import { drainOf } from './drain.ts'
import { servingEndpoints } from './endpoints.ts'
import { type NodeReport, nodesNotForwarding, passesCheck } from './node-report.ts'

/** Returns why the node should be passed over; undefined if it should not. */
export type Rule = (node: string) => Reason | undefined

export interface Choice {
  readonly candidates: ReadonlySet<string>
  readonly passedOver: ReadonlyMap<string, Reason>
}

const NOBODY: Choice['passedOver'] = new Map()

/** Applies the rules, the most important one first. A rule that objects to all remaining candidates has no effect. */
export function choose(all: ReadonlySet<string>, rules: readonly Rule[]): Choice {
  return rules.reduce((choice, rule) => applying(rule)(choice), choiceOf(all))
}

// Most Services have the same candidates and rules, so they share each step.
const choiceOf = memoized((candidates: ReadonlySet<string>): Choice => ({ candidates, passedOver: NOBODY }))
const applying = memoized((rule: Rule) => memoized((choice: Choice) => apply(rule, choice)))

function apply(rule: Rule, choice: Choice): Choice {
  const objections = new Map<string, Reason>()
  for (const node of choice.candidates) {
    const reason = rule(node)
    if (reason !== undefined) objections.set(node, reason)
  }
  if (objections.size === 0 || objections.size === choice.candidates.size) return choice
  return {
    candidates: new Set([...choice.candidates].filter(node => !objections.has(node))),
    passedOver: new Map([...choice.passedOver, ...objections]),
  }
}

export const preferencesIn = memoized((state: ClusterState) => new Preferences(state))

/**
 * The rules for one state of the cluster. Each list is empty if it would object to no node, because most decisions need
 * no rule.
 */
export class Preferences {
  /** Against nodes on which kube-proxy is not healthy. */
  readonly forwarding: readonly Rule[]
  /**
   * Against nodes that have lost the API server. In layer 2 such a node never passes itself over, because it would not
   * learn that the others can no longer announce. It yields for as long as one of them answers.
   */
  readonly layer2Outdated: readonly Rule[]
  /** Against nodes in maintenance. */
  readonly drain: readonly Rule[]
  /** Against nodes in hold-down. */
  readonly holdDown: readonly Rule[]
  /** Against nodes without a Node object. */
  readonly missingNode: readonly Rule[]
  readonly #outdatedNodes: readonly (string | undefined)[]
  readonly #bgpHealth: readonly Rule[]
  readonly #state: ClusterState

  constructor(state: ClusterState) {
    this.#state = state
    const { members, nodes, nodeWithoutApi, reports = new Map<string, NodeReport>() } = state
    const names = [...(members ?? nodes.keys())]
    this.forwarding = ruleOf([...nodesNotForwarding(reports)], notForwarding)
    const outdated = outdatedNodes(reports)
    this.#outdatedNodes = outdated
    this.#bgpHealth = [...this.forwarding, ...ruleOf(outdated, nodeOutdated)]
    const reporting = [...reports].flatMap(([node, report]) => (report.outdated ? node : []))
    this.layer2Outdated = reporting.some(node => node === nodeWithoutApi) ? [] : ruleOf(reporting, nodeOutdated)
    this.drain = ruleOf(names, name => drainOf(name, state))
    this.holdDown = ruleOf(names, name => holdDownOf(name, state))
    this.missingNode = ruleOf(names, name => missingNodeOf(name, state))
  }

  /**
   * `forwarding`, and then against outdated nodes. Kubernetes takes their Pods out of the endpoints, so no other node
   * announces a Service that has only such Pods. These still run, so the outdated node itself keeps that Service.
   */
  bgpHealth(group: readonly Admitted[]): readonly Rule[] {
    const isOutdated = (node: string | undefined) => this.#outdatedNodes.includes(node)
    const hasNoOtherPod = (one: Admitted) =>
      servingEndpoints(one, this.#state).every(({ nodeName }) => isOutdated(nodeName))
    return isOutdated(this.#state.nodeWithoutApi) && group.some(hasNoOtherPod) ? this.forwarding : this.#bgpHealth
  }

  /** With policy Local: against nodes whose kube-proxy may not use their new endpoint yet. */
  newEndpoints({ service }: Admitted): Rule[] {
    const { reports, recentChanges } = this.#state
    if (!service.localTrafficPolicy || reports === undefined) return []
    const gained = recentChanges?.(service.key)?.gained
    const port = service.healthCheckNodePort
    const isPending = (node: string) => {
      const report = reports.get(node)
      if (port === undefined || !passesCheck(report)) return false
      return gained?.has(node) || report!.failingPorts.includes(port)
    }
    return [node => (isPending(node) ? endpointNotForwarded(service, node) : undefined)]
  }

  /** With policy Local: against nodes whose endpoints are all terminating. */
  terminating(admitted: Admitted): Rule[] {
    if (!admitted.service.localTrafficPolicy) return []
    const serving = servingEndpoints(admitted, this.#state)
    if (!serving.some(({ terminating }) => terminating)) return []
    const ready = new Set(serving.flatMap(({ terminating, nodeName }) => (terminating ? [] : nodeName)))
    return [node => (ready.has(node) ? undefined : onlyTerminating(admitted.service, node))]
  }

  /** Against all nodes but the one that the Service's annotation names. */
  preferredNode({ service }: Admitted): Rule[] {
    const preferred = service.annotations[PREFERRED_NODE_ANNOTATION]
    if (preferred === undefined) return []
    const reason: Reason = {
      code: 'electionLost',
      message: `node ${preferred} is preferred (${PREFERRED_NODE_ANNOTATION})`,
      object: objectOf(service),
      field: 'metadata.annotations',
    }
    return [node => (node === preferred ? undefined : reason)]
  }
}

/** The nodes that have lost the API server, sorted. */
export function outdatedNodes(reports: ReadonlyMap<string, NodeReport> = new Map()): string[] {
  return [...reports].flatMap(([node, { outdated }]) => (outdated ? node : [])).sort()
}

/** A rule that does not depend on the Service. */
function ruleOf(nodes: readonly string[], rule: Rule): Rule[] {
  const reasons = new Map(nodes.map(node => [node, rule(node)]))
  return [...reasons.values()].some(reason => reason !== undefined) ? [node => reasons.get(node)] : []
}

export function notForwarding(node: string): Reason {
  return {
    code: 'nodeNotForwarding',
    message: `kube-proxy on node ${node} fails its health check, so the node may not forward Service traffic`,
    object: { kind: 'Node', name: node },
  }
}

export function nodeOutdated(node: string): Reason {
  return {
    code: 'apiServerLost',
    message: `node ${node} has been without the API server, so it may forward to Pods that are gone`,
    object: { kind: 'Node', name: node },
  }
}

/** The warning for a node that announces although it fails the check. */
export function noCandidateForwards(node: string): Reason {
  return {
    code: 'noCandidateForwards',
    message:
      `node ${node} announces the service although its kube-proxy fails the health check, ` +
      'because no other node that can announce it passes',
    object: { kind: 'Node', name: node },
  }
}

function endpointNotForwarded(service: Service, node: string): Reason {
  return {
    code: 'endpointNotForwarded',
    message: `the endpoint on node ${node} is new, and kube-proxy there has not confirmed that it forwards to it`,
    object: objectOf(service),
    field: 'spec.healthCheckNodePort',
  }
}

function onlyTerminating(service: Service, node: string): Reason {
  return {
    code: 'localEndpointsTerminating',
    message: `externalTrafficPolicy is Local and every endpoint on node ${node} is terminating`,
    object: objectOf(service),
    field: 'spec.externalTrafficPolicy',
  }
}

function holdDownOf(node: string, { held }: ClusterState): Reason | undefined {
  if (!held?.has(node)) return undefined
  const message = `node ${node} came back a short time ago and does not take addresses back yet (--hold-down)`
  return { code: 'heldDown', message, object: { kind: 'Node', name: node } }
}

function missingNodeOf(node: string, { nodes }: ClusterState): Reason | undefined {
  if (nodes.has(node)) return undefined
  const message = `node ${node} has no Node object, and another node can announce the service`
  return { code: 'nodeMissing', message, object: { kind: 'Node', name: node } }
}
