/** The events that the chart shows. They include those in which ours gains little. */
import { type Row, type RowKey, readRow } from './table.ts'

interface Caption {
  readonly title: string
  readonly setup: string
}

export type ChartedEvent = Caption & Row

const LOCAL = { cluster: 'workers', service: 'layer 2, Local', setup: 'traffic policy Local' }
const CLUSTER = { cluster: 'workers', service: 'layer 2, Cluster', setup: 'traffic policy Cluster' }
const INGRESS = { cluster: 'behind-ingress', service: 'ingress', setup: 'behind an ingress' }

const EVENTS: readonly (Caption & RowKey)[] = [
  { title: 'A node loses power', event: 'power-loss', ...CLUSTER },
  { title: 'A node loses power', event: 'power-loss', ...LOCAL },
  { title: 'A node loses power', event: 'power-loss', ...INGRESS },
  { title: 'A node hangs', event: 'hang', ...LOCAL },
  { title: 'A link is down for 2 s', event: 'link-flap', ...LOCAL },
]

export function readEvents(page: string): ChartedEvent[] {
  return EVENTS.map(event => ({ ...event, ...readRow(page, event) }))
}
