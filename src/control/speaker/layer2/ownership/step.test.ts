/** Replays transcripts.txt. */
import assert from 'node:assert/strict'
import { staysForAgent } from '../../../../core/announcement/index.ts'
import type { Mac } from '../../../../core/ip/index.ts'
import { type Replay, testTranscripts } from '../../../../testing/system/transcripts.ts'
import { type Conduct, STARTING } from '../../lifecycle/index.ts'
import { roleOf } from './role.ts'
import { type Chance, type Event, type Facts, type Lost, type QueryResult, STANDBY, type State } from './state.ts'
import { step } from './step.ts'

type Change = { -readonly [Name in keyof Facts]?: Facts[Name] }
type Input = (replay: StepReplay, ...groups: string[]) => unknown

const setOf = (names = '') => new Set(names.split(' ').filter(Boolean))
const STALE: Partial<Conduct> = {
  name: 'Isolated(API)',
  isBehind: true,
  mayTakeUnanswered: true,
  staleness: { code: 'apiServerLost', message: 'no API server' },
}
const CURRENT: Partial<Conduct> = { name: 'Active', isBehind: false, mayTakeUnanswered: false, staleness: undefined }
const WITHOUT_ADDRESS: Partial<Conduct> = {
  isolation: { ...STARTING.isolation, fromAddress: true },
  staleness: { code: 'memberlistAddressLost', message: 'no address' },
}

const lost = (change: Partial<Lost>): Lost => ({ kind: 'lost', canServe: true, chance: 'none', ...change })

/** Each input, and what it does with the groups of its pattern. */
const INPUTS: [RegExp, Input][] = [
  [/^agents keep connections$/, r => r.set({ keepsConnections: true, nodesKeeping: setOf('a c') })],
  [/^the agent of (\w) fails$/, (r, node) => r.set({ nodesKeeping: r.facts.nodesKeeping!.difference(setOf(node)) })],
  [/^own agent is silent$/, r => r.setAgent({ isSilent: true })],
  [/^own agent confirms$/, r => r.setAgent({ isSilent: false, confirmed: r.facts.agent.nextRequest - 1 })],
  [/^API is lost$/, r => r.setConduct(STALE)],
  [/^API is back$/, r => r.setConduct(CURRENT)],
  [/^watches are behind$/, r => r.setConduct({ isBehind: true, mayTakeUnanswered: true })],
  [/^watches were reopened$/, r => r.setConduct({ ...CURRENT, verifiedMs: r.facts.nowMs })],
  [/^memberlist address is lost$/, r => r.setConduct(WITHOUT_ADDRESS)],
  [/^(\w) lacks the API$/, (r, node) => r.set({ isIsolated: other => other === node })],
  [/^(\w+) starts$/, (r, node) => r.set({ isStarting: other => other === node })],
  [/^a speaker returns$/, r => r.set({ reunionMs: r.facts.nowMs })],
  [/^b was cut off$/, r => r.set({ cutOffMs: r.facts.nowMs })],
  [/^clients stay with (\w)$/, (r, node) => r.set({ previousOwners: [node], previousMacs: [`mac-${node}` as Mac] })],

  [
    /^won(?: among (.+))?$/,
    (r, nodes = 'a b c') => r.send({ kind: 'won', candidates: setOf(nodes), isJoining: false }),
  ],
  [
    /^won while (\w) is drained$/,
    (r, node) => r.send({ kind: 'won', candidates: setOf('a b c'), isFit: other => other !== node, isJoining: false }),
  ],
  [/^won at the start$/, r => r.send({ kind: 'won', candidates: setOf('a b c'), isJoining: true })],
  [/^lost to (\w)$/, (r, node) => r.send(lost({ ownerAmong: setOf(node) }))],
  [/^lost by record, (\w+)$/, (r, chance) => r.send(lost({ ownerAmong: setOf('a'), chance: chance as Chance }))],
  [
    /^lost to (\w) whose agent is silent$/,
    (r, node) => r.send(lost({ ownerAmong: setOf(node), whyRetain: () => staysForAgent('b', node) })),
  ],
  [/^lost to a silent node$/, r => r.send(lost({ waitsOutPause: true }))],
  [/^cannot serve$/, r => r.send(lost({ canServe: false, ownerAmong: setOf('a') }))],
  [/^(\w+) claims$/, (r, speaker) => r.send({ kind: 'claimed', speaker, link: 'eth0' })],
  [/^(\w) (stops|falls silent)$/, (r, speaker, how) => r.loseSpeaker(speaker, how === 'falls silent')],
  [/^link is paused$/, r => r.setLinks(['eth0'], 'link paused')],
  [/^link is resumed$/, r => r.setLinks([], 'link resumed')],
  [/^link is unanswered$/, r => r.send({ kind: 'link unanswered', link: 'eth0' })],
  [/^nobody answers$/, r => r.endQuery({ outcome: 'unanswered' })],
  [/^nobody answers off the subnet$/, r => r.endQuery({ outcome: 'unanswered', isInSubnet: false })],
  [/^no query is sent$/, r => r.endQuery({ outcome: 'not sent' })],
  [/^a stranger answers$/, r => r.endQuery({})],
  [/^(\w+) answers$/, (r, speaker) => r.endQuery({ speakers: [speaker] })],
  [/^(\w) answers an earlier query$/, (r, node) => r.endQuery({ speakers: [node], query: { ...r.state.query! } })],
  [
    /^(new owner announced|announce again|speakers changed without API|owner missing)$/,
    (r, kind) => r.send({ kind } as Event),
  ],
]

class StepReplay implements Replay {
  state: State = STANDBY
  facts: Facts = {
    node: 'b',
    nowMs: 0,
    conduct: { ...STARTING, name: 'Active' },
    pausedLinks: [],
    previousOwners: [],
    previousMacs: [],
    agent: { nextRequest: 1, confirmed: 0, isSilent: false },
    keepsConnections: false,
    nodesKeeping: new Set(),
    members: setOf('a b c'),
    isStarting: () => false,
    isIsolated: () => false,
    cutOffMs: -Infinity,
    reunionMs: -Infinity,
    reachedApiMs: -Infinity,
  }
  readonly #effects = new Set<string>()

  run(nowMs: number, text: string): string {
    this.facts = { ...this.facts, nowMs }
    if (text === 'attempts') return String(this.state.query?.mode.attempts)
    if (text === '') this.send({ kind: 'look' })
    for (const input of text.split('; ').filter(Boolean)) {
      const [pattern, perform] = INPUTS.find(([one]) => one.test(input)) ?? assert.fail(`"${input}" is no input`)
      perform(this, ...pattern.exec(input)!.slice(1))
    }
    const { name, reason } = roleOf([this.state], () => true)
    const { query } = this.state
    const parts = [
      reason && reason.code !== 'owner' ? `${name} (${reason.code})` : name,
      this.state.at === 'answering' && this.state.previousMacs.map(mac => `as ${mac}`).join(),
      query && `${query.pauseMs ? 'checks' : 'asks'} ${query.mode.asks} at ${query.dueMs}`,
      ...this.#effects.difference(new Set(['update table', 'commit', 'decide again', 'end conflicts'])),
    ]
    this.#effects.clear()
    return parts.filter(Boolean).join('; ')
  }

  send(event: Event): void {
    const [state, effects] = step(this.state, event, this.facts)
    this.state = state
    for (const effect of effects) this.#effects.add(effect)
    const { agent } = this.facts
    if (effects.includes('ask agent'))
      this.facts = { ...this.facts, agent: { ...agent, nextRequest: agent.nextRequest + 1 } }
  }

  set(change: Change): void {
    this.facts = { ...this.facts, ...change }
    this.send({ kind: 'look' })
  }

  setConduct(change: Partial<Conduct>): void {
    this.set({ conduct: { ...this.facts.conduct, ...change } })
  }

  setAgent(change: Partial<Facts['agent']>): void {
    this.set({ agent: { ...this.facts.agent, ...change }, keepsConnections: !change.isSilent })
  }

  setLinks(pausedLinks: string[], kind: 'link paused' | 'link resumed'): void {
    this.facts = { ...this.facts, pausedLinks }
    this.send({ kind, link: 'eth0' })
  }

  loseSpeaker(speaker: string, isSilent: boolean): void {
    this.facts = { ...this.facts, members: this.facts.members!.difference(setOf(speaker)) }
    this.send({ kind: 'speaker left', speaker, isSilent })
  }

  endQuery(change: Partial<QueryResult>): void {
    const query = this.state.query ?? assert.fail('no query is due')
    assert.ok(query.dueMs <= this.facts.nowMs, `the query is due at ${query.dueMs}`)
    this.send({ kind: 'query result', query, outcome: 'answered', speakers: [], isInSubnet: true, ...change })
  }
}

testTranscripts(new URL('transcripts.txt', import.meta.url), () => new StepReplay())
