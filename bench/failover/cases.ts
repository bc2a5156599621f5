/** What the failover benchmark can measure, and which of it the arguments select. */
import { parseArgs } from 'node:util'

const SCENARIOS = ['kill', 'carrier', 'drain', 'sigterm', 'freeze'] as const
const POLICIES = ['Local', 'Cluster'] as const
const BALANCERS = [
  'metallb',
  'metallb-400ms',
  'metallb-fast',
  'metallb-removal',
  'keepalived',
  'keepalived-20ms',
] as const
/** The size of the pool. */
const MAX_ADDRESSES = 4000

export interface Case {
  readonly balancer: (typeof BALANCERS)[number]
  readonly scenario: (typeof SCENARIOS)[number]
  readonly nodes: number
  readonly addresses: number
  readonly policy: (typeof POLICIES)[number]
}

export interface Settings {
  readonly runs: number
  /** The runs of a case in which failures last until the node is not ready. */
  readonly slowRuns: number
  /** Requests per second, to all addresses together. */
  readonly rate: number
  readonly pauseMs: number
  /** 0: no stall. */
  readonly stallMs: number
  /** 0: CPU time is not measured. */
  readonly idleMs: number
}

export const isKeepalived = ({ balancer }: Case): boolean => balancer.startsWith('keepalived')

/** Whether only the speaker is absent. */
export const nodeGoesOn = (scenario: string): scenario is 'sigterm' | 'freeze' =>
  scenario === 'sigterm' || scenario === 'freeze'

/** Whether requests go to the Pod of the failed node until Kubernetes reports the node as not ready. */
export const waitsForKubernetes = ({ balancer, policy, scenario }: Case): boolean =>
  policy === 'Cluster' && !nodeGoesOn(scenario) && balancer !== 'metallb-removal'

/** @throws RangeError, TypeError for invalid arguments */
export function readArguments(args: string[]): { cases: Case[]; settings: Settings } {
  const { values } = parseArgs({
    args,
    options: {
      runs: { type: 'string', default: '10' },
      'slow-runs': { type: 'string', default: '1' },
      rate: { type: 'string', default: '500' },
      pause: { type: 'string', default: '4' },
      stall: { type: 'string', default: '0' },
      idle: { type: 'string', default: '0' },
      balancer: { type: 'string', multiple: true },
      scenario: { type: 'string', multiple: true },
      nodes: { type: 'string', multiple: true },
      addresses: { type: 'string', multiple: true },
      policy: { type: 'string', multiple: true },
    },
  })
  const { runs, 'slow-runs': slowRuns, rate, pause, stall, idle, ...selection } = values
  const settings = {
    runs: numberOf('runs', runs, 1),
    slowRuns: numberOf('slow-runs', slowRuns, 1),
    rate: numberOf('rate', rate, 50),
    pauseMs: numberOf('pause', pause, 0) * 1000,
    stallMs: numberOf('stall', stall, 0),
    idleMs: numberOf('idle', idle, 0) * 1000,
  }
  const cases = Object.keys(selection).length > 0 ? casesOf(selection) : EVERYTHING.flatMap(casesOf)
  if (cases.length === 0) throw new RangeError('keepalived has the scenarios kill and carrier only')
  return { cases, settings }
}

type Selection = Partial<Record<keyof Case, readonly string[]>>

const EVERYTHING: readonly Selection[] = [
  { scenario: ['kill'], nodes: ['3'], balancer: BALANCERS, addresses: ['1', '100', '1000'], policy: POLICIES },
  { scenario: ['kill'], nodes: ['10'] },
  { scenario: ['carrier', 'drain', 'sigterm', 'freeze'] },
]

function casesOf(selection: Selection): Case[] {
  const listOf = (option: keyof Case, byDefault: readonly string[]) =>
    selection[option]?.flatMap(text => text.split(',')) ?? byDefault
  const cases: Case[] = []
  for (const scenario of listOf('scenario', SCENARIOS))
    for (const policy of listOf('policy', [nodeGoesOn(scenario) ? 'Cluster' : 'Local']))
      for (const balancer of listOf('balancer', ['metallb']))
        for (const nodes of listOf('nodes', scenario === 'kill' ? ['3', '10'] : ['3']))
          for (const addresses of listOf('addresses', ['1']))
            cases.push({
              balancer: oneOf('balancer', balancer, BALANCERS),
              scenario: oneOf('scenario', scenario, SCENARIOS),
              nodes: numberOf('nodes', nodes, 2),
              addresses: numberOf('addresses', addresses, 1, MAX_ADDRESSES),
              policy: oneOf('policy', policy, POLICIES),
            })
  return cases.filter(one => !isKeepalived(one) || one.scenario === 'kill' || one.scenario === 'carrier')
}

function oneOf<Word extends string>(option: string, text: string, words: readonly Word[]): Word {
  const word = words.find(known => known === text)
  if (word === undefined) throw new RangeError(`unknown ${option} '${text}', expected one of ${words.join(', ')}`)
  return word
}

function numberOf(option: string, text: string, min: number, max = Number.POSITIVE_INFINITY): number {
  const value = Number(text)
  if (value >= min && value <= max) return value
  const range = Number.isFinite(max) ? `from ${min} to ${max}` : `of at least ${min}`
  throw new RangeError(`--${option} is '${text}', expected a number ${range}`)
}
