/** Faults of a lab by the press of a button, and the failover that follows. */
import { useEffect, useLayoutEffect, useState } from 'preact/hooks'
import type { Model, ServiceRow } from '../inspect/console/index.ts'
import { type Fault, Lanes } from './lanes.tsx'
import { ask, type Lab, useLanes } from './live.tsx'
import { type LaneEvent, type Outage, outageSince } from './outage.ts'

/** So long after a fault the drawing stands still, to be read. */
const HOLD_AFTER_MS = 6000

type Button = readonly [title: string, verb: string, args: (node: string, others: readonly string[]) => string[]]

const BUTTONS: readonly Button[] = [
  ['Kill', 'kill', node => [node]],
  ['Freeze', 'freeze', node => [node]],
  ['Cut its cable', 'cut', node => [node]],
  ['Partition', 'partition', (node, others) => [node, others.join(',')]],
  ['Lose 30 %', 'loss', node => [node, '30']],
]

export function LabView({ lab, model }: { readonly lab: Lab; readonly model: Model }) {
  const [chosen, choose] = useState('')
  // The chosen Service stays, although no node answers for it during a failover.
  const services = model.services.filter(one => (one.layer2.length > 0 || one.id === chosen) && ipv4Of(one) !== '')
  const service = services.find(({ id }) => id === chosen) ?? services[0]
  useLayoutEffect(() => choose(service?.id ?? ''), [service?.id])
  const { events, next } = useLanes(ipv4Of(service))
  const [fault, setFault] = useState<Fault>()
  const [answer, setAnswer] = useState('')
  /** The events of the drawing that stands still. The live ones expire. */
  const [held, hold] = useState<readonly LaneEvent[]>()
  const until = fault && fault.at + HOLD_AFTER_MS

  useEffect(() => {
    if (held !== undefined || until === undefined) return
    if (events.some(({ at }) => at > until)) hold(events)
  }, [events, held, until])

  const follow = (newFault?: Fault) => {
    hold(undefined)
    setFault(newFault)
  }
  const act = async (verb: string, args: readonly string[]) => {
    follow(verb === 'heal' ? undefined : { at: Date.now(), text: `${verb} ${args[0]}` })
    setAnswer(`${verb} ${args.join(' ')} …`)
    setAnswer(await ask<string>('lab', JSON.stringify({ verb, args })).catch((error: Error) => error.message))
  }
  return (
    <section aria-labelledby="lab">
      <h2 id="lab">Lab</h2>
      <ul class="nodes controls">
        {lab.nodes.map(node => (
          <li key={node} class="node">
            <h3>{node}</h3>
            <p class="quiet">
              {stateOf(node, model, service)}
              {node === next && ', the client sends to it'}
            </p>
            {BUTTONS.map(([title, verb, args]) => (
              <button
                key={verb}
                type="button"
                aria-label={`${title}: ${node}`}
                onClick={() =>
                  act(
                    verb,
                    args(
                      node,
                      lab.nodes.filter(other => other !== node),
                    ),
                  )
                }
              >
                {title}
              </button>
            ))}
          </li>
        ))}
      </ul>
      <p class="filter">
        <button type="button" onClick={() => act('heal', [])}>
          Heal everything
        </button>
        <output>{answer}</output>
      </p>
      <h3>A client’s path to a Service</h3>
      {service === undefined ? (
        <p>No node answers for an address yet.</p>
      ) : (
        <>
          <p class="filter">
            <label>
              Service{' '}
              <select
                value={service.id}
                onChange={({ currentTarget }) => {
                  choose(currentTarget.value)
                  follow()
                }}
              >
                {services.slice(0, 100).map(({ id }) => (
                  <option key={id}>{id}</option>
                ))}
              </select>
            </label>
            {held !== undefined && (
              <button type="button" onClick={() => follow()}>
                Go on
              </button>
            )}
          </p>
          <p aria-live="polite" aria-busy={fault !== undefined && held === undefined}>
            {fault === undefined
              ? 'A client sends 20 requests a second. Cause a fault at the node that answers.'
              : `${fault.text}: ${words(outageSince(fault.at, held ?? events))}`}
          </p>
          <Lanes nodes={lab.nodes} events={held ?? events} fault={fault} until={held && until} />
        </>
      )}
    </section>
  )
}

function ipv4Of(service: ServiceRow | undefined): string {
  return service?.addresses.find(text => !text.includes(':')) ?? ''
}

function stateOf(node: string, { nodes }: Model, service: ServiceRow | undefined): string {
  const problem = nodes.find(({ id }) => id === node)?.problem
  if (problem !== undefined) return problem
  return service?.layer2.includes(node) ? `answers for ${service.id}` : 'ready'
}

function words({ failed, longestMs, electedAfter, arpAfter }: Outage): string {
  const parts = [
    ...(electedAfter === undefined ? [] : [`the next node decides after ${electedAfter} ms`]),
    ...(arpAfter === undefined ? [] : [`the client's ARP table follows after ${arpAfter} ms`]),
    `${failed} requests fail`,
    `the longest time without an answer is ${longestMs} ms`,
  ]
  return `${parts.join(', ')}.`
}
