/** Decides where the clients of one Service are after an event, and whether this node sends gratuitous packets. */
import { DURATIONS } from './durations.ts'
import { whyEnded } from './ends.ts'
import {
  type AbsentOwners,
  type Clients,
  type End,
  type Event,
  type Facts,
  HERE,
  isStaying,
  type Moving,
  type Staying,
  type WithOwner,
} from './state.ts'

export interface Step {
  readonly clients: Clients
  /** Why the clients no longer stay where they were. */
  readonly end: End | undefined
  /** The responder is to begin its rounds of gratuitous packets again. */
  readonly announcesAgain: boolean
}

const WITH_OWNER: WithOwner = { at: 'elsewhere', why: 'election', hadOwner: true }

export function step(before: Clients, event: Event, facts: Facts): Step {
  const end = isStaying(before) ? whyEnded(before, event, facts) : undefined
  const clients = next(end === undefined ? before : afterStaying(before, facts), event, facts)
  const endsStayAfterHang = end !== undefined && isBecauseOf('hang', before)
  return { clients, end, announcesAgain: facts.answers && (endsStayAfterHang || isAnswerDue(clients, event)) }
}

/**
 * The nodes for which the responder holds back the first gratuitous packets of a new address. It sends them when this
 * list becomes empty. In the other cases the address has been in its table all along.
 */
export function previousOwnersOf(clients: Clients): readonly string[] {
  return isStaying(clients) && (clients.why === 'absent speaker' || clients.why === 'deletion') ? clients.with : []
}

export function isBecauseOf(why: (Staying | WithOwner)['why'], clients: Clients): boolean {
  return clients.at === 'elsewhere' && clients.why === why
}

function afterStaying(before: Clients, facts: Facts): Clients {
  if (!facts.answers) return WITH_OWNER
  return isBecauseOf('other host', before) ? HERE : move('takeover', facts)
}

/** The packets of an interim owner name the node that has the clients, so they move nobody who should stay. */
function isAnswerDue(clients: Clients, { kind }: Event): boolean {
  // The host may be a speaker that was not known yet. Upstream announces at each change of the members too.
  if (kind === 'members changed') return isBecauseOf('other host', clients)
  return (kind === 'announce again' || kind === 'speaker claimed') && !isBecauseOf('hang', clients)
}

function next(clients: Clients, event: Event, facts: Facts): Clients {
  const { nowMs, successorLimitMs } = facts
  switch (event.kind) {
    case 'won':
      if (isStaying(clients)) return clients
      if (event.absentOwners && hadClients(event.absentOwners, clients)) {
        const { with: nodes, untilMs, macs } = event.absentOwners
        return { at: 'elsewhere', why: 'absent speaker', with: nodes, untilMs, macs }
      }
      return event.isJoining ? WITH_OWNER : clients
    case 'announced':
      if (!isWithOwner(clients)) return clients
      return clients.hadOwner ? move('takeover', facts) : HERE
    case 'lost': {
      if (isStaying(clients)) return clients
      const hadOwner = event.hasOwner || (isWithOwner(clients) && clients.hadOwner)
      return { ...WITH_OWNER, hadOwner, absentSpeakers: event.absentSpeakers }
    }
    case 'withdrawn':
      return clients.at === 'elsewhere' ? clients : HERE
    case 'node deleted': {
      const { successor, addresses } = event
      const untilMs = nowMs + successorLimitMs
      const staying: Staying = { at: 'elsewhere', why: 'deletion', with: [successor], untilMs, addresses }
      return whyEnded(staying, event, facts) ? clients : staying
    }
    case 'woke': {
      const hasAnnounced = clients.at === 'moving' && clients.sinceMs >= event.wokeMs
      if (hasAnnounced || isStaying(clients)) return clients
      const untilMs = event.wokeMs + successorLimitMs
      const staying: Staying = { at: 'elsewhere', why: 'hang', with: [event.successor], untilMs }
      return whyEnded(staying, event, facts) ? clients : staying
    }
    case 'host claimed':
      if (previousOwnersOf(clients).length > 0) return clients
      return { at: 'elsewhere', why: 'other host', with: [event.mac], untilMs: nowMs + DURATIONS.series }
    case 'members changed':
      // A speaker that has died may have been cut off first, and have drawn clients to itself unnoticed.
      return event.hasDied ? moveUnlessElsewhere('doubt', clients, facts) : clients
    case 'speaker claimed':
      // In a lasting conflict, each further repetition would move the clients once more.
      return event.isFirst ? moveUnlessElsewhere('rival', clients, facts) : clients
    case 'announce again':
      return moveUnlessElsewhere('doubt', clients, facts)
    case 'repeated':
      return clients.at === 'moving' ? { ...clients, repeatedMs: nowMs } : clients
    case 'tick':
      return clients.at === 'moving' && nowMs - clients.sinceMs > DURATIONS.series ? HERE : clients
    case 'successor elected':
    case 'owner failed':
      return clients
  }
}

function isWithOwner(clients: Clients): clients is WithOwner {
  return isBecauseOf('election', clients)
}

/** If a third node has won an election since these speakers stopped, the clients may have moved there. */
function hadClients({ justStopped }: AbsentOwners, clients: Clients): boolean {
  const absentAtLoss = isWithOwner(clients) ? clients.absentSpeakers : undefined
  return justStopped.some(([node, stoppedMs]) => absentAtLoss?.get(node) !== stoppedMs)
}

function moveUnlessElsewhere(why: Moving['why'], clients: Clients, facts: Facts): Clients {
  return clients.at === 'elsewhere' ? clients : move(why, facts)
}

function move(why: Moving['why'], { nowMs }: Facts): Moving {
  return { at: 'moving', why, sinceMs: nowMs, repeatedMs: nowMs }
}
