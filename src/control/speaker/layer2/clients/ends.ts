/** All reasons for which clients no longer stay with another node or host. */
import type { End, Event, Facts, Staying } from './state.ts'

interface Rule {
  readonly ends: readonly Staying['why'][]
  readonly when: (event: Event, clients: Staying, facts: Facts) => End | false | undefined
}

const end = (code: string, message: string): End => ({ code, message })

const RULES: readonly Rule[] = [
  {
    // This includes the time limit of an absent speaker, which the membership keeps.
    ends: ['absent speaker', 'deletion'],
    when: (event, clients) => event.kind === 'owner failed' && clients.with.includes(event.end.node) && event.end,
  },
  {
    ends: ['absent speaker', 'hang', 'other host'],
    when: ({ kind }) =>
      (kind === 'lost' || kind === 'withdrawn') && end('withdrawn', 'this node no longer announces the service'),
  },
  {
    ends: ['hang', 'deletion'],
    when: (_, { untilMs }, { nowMs }) => nowMs >= untilMs && end('expired', '--quiet-takeover has passed'),
  },
  {
    ends: ['other host'],
    when: (_, { untilMs }, { nowMs }) =>
      nowMs >= untilMs && end('expired', 'the host has stopped claiming the address'),
  },
  {
    // This node would not learn that the successor has lost its endpoints.
    ends: ['hang', 'deletion'],
    when: (_event, _clients, { staleness }) => staleness,
  },
  {
    ends: ['hang', 'deletion'],
    when: (event, clients) =>
      event.kind === 'successor elected' &&
      event.successor !== clients.with[0] &&
      end('successorChanged', 'that node is no longer the best replacement for this one'),
  },
  {
    // That speaker does not see the Node object return, and gives an address up only when it hears a claim.
    ends: ['deletion'],
    when: (_event, _clients, { isAnotherIsolated }) =>
      isAnotherIsolated() && end('speakerIsolated', 'another speaker has lost the API server'),
  },
  {
    ends: ['deletion'],
    when: (event, { addresses }) =>
      event.kind === 'successor elected' &&
      event.addresses !== addresses &&
      end('addressesChanged', 'the addresses of the service have changed'),
  },
  {
    // A node that was cut off may have announced any address.
    ends: ['hang'],
    when: event =>
      event.kind === 'members changed' && end('membersChanged', `the speaker of ${event.node} has joined or left`),
  },
  {
    // The others ask each speaker that wakes to announce again, so that request is no news.
    ends: ['hang', 'deletion'],
    when: ({ kind }, { why }, { isWaking }) =>
      kind === 'announce again' &&
      !(why === 'hang' && isWaking) &&
      end('announcedAgain', 'another node may have announced the addresses'),
  },
  {
    ends: ['hang', 'deletion', 'other host'],
    when: event =>
      event.kind === 'speaker claimed' && end('claimed', `the speaker ${event.speaker} claims the address`),
  },
]

/** The first rule that applies decides. Undefined if the clients may stay. */
export function whyEnded(clients: Staying, event: Event, facts: Facts): End | undefined {
  for (const { ends, when } of RULES) {
    const reason = ends.includes(clients.why) && when(event, clients, facts)
    if (reason) return reason
  }
  return undefined
}
