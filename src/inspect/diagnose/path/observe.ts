/** Collects the observations of all tests of a Service, and locates the losses. */
import { memoized } from '../../../core/collections/memoized.ts'
import { gapsIn } from '../collect/probers.ts'
import type { PathFacts } from '../facts.ts'
import { type Located, locate } from './locate.ts'
import { fromCapture } from './sources/capture.ts'
import { fromConnections } from './sources/connections.ts'
import { fromNeighbors } from './sources/neighbors.ts'
import { fromOwnConnections } from './sources/own-connections.ts'
import { fromPings, fromRoundTrips } from './sources/pings.ts'
import { fromRouters } from './sources/routers.ts'
import { fromSyns } from './sources/syns.ts'
import { fromResets, fromTraces } from './sources/traces.ts'

const SOURCES = [
  fromNeighbors,
  fromTraces,
  fromRouters,
  fromConnections,
  fromSyns,
  fromResets,
  fromPings,
  fromRoundTrips,
  fromCapture,
  fromOwnConnections,
]

export const pathOf = memoized((subject: PathFacts): Located => {
  const observations = SOURCES.flatMap(source => source(subject))
  return locate(observations, gapsIn(subject.probes).length === 0)
})
