/** The hops of the test packets, from the client to the Pod and back, as `metallbctl diagnose` prints them. */
import type { ServicePath } from '../../inspect/console/index.ts'
import { Card } from '../parts/layout.tsx'
import { StatusIcon } from '../parts/status.tsx'

const STATUSES = { reached: 'pass', lost: 'fail', unknown: 'skipped' } as const

export function Hops({ route: { stops } }: { readonly route: NonNullable<ServicePath['route']> }) {
  const first = stops.findIndex(({ state }) => state === 'lost')
  const isExact = stops.findLastIndex(({ state }) => state === 'lost') === first
  const wordsAt = (index: number) => ({
    reached: 'Reached',
    lost: isExact ? 'Packets end here' : 'May end here',
    unknown: first >= 0 && index > first ? 'Not reached' : 'Not tested',
  })
  return (
    <Card title="Path of the test packets">
      <ol class="hops">
        {stops.map(({ name, state }, index) => (
          <li key={index} class={`hop ${state}-hop`}>
            <StatusIcon status={STATUSES[state]} isSilent />
            <b>{name}</b>
            <small class="quiet">{wordsAt(index)[state]}</small>
          </li>
        ))}
      </ol>
    </Card>
  )
}
