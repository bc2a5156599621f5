/** A change before it is applied: which addresses and owners would move. */
import { useState } from 'preact/hooks'
import { sentence } from '../../core/text/words.ts'
import type { ShownPreview } from '../../inspect/plan/index.ts'
import { post } from '../live.tsx'
import { Card, Few, Heading, Loading } from '../parts/layout.tsx'
import { Link } from '../parts/links.tsx'
import { Badge, Notice } from '../parts/status.tsx'
import { type Column, Table } from '../parts/table.tsx'
import { count } from '../text.ts'
import { type Effect, effectsOf } from './effects.ts'

const BADGES = {
  gains: <Badge status="pass">Gains</Badge>,
  moves: <Badge status="warn">Changes</Badge>,
  loses: <Badge status="fail">Loses</Badge>,
}

const COLUMNS: readonly Column<Effect>[] = [
  { title: 'Service', cell: ({ service }) => <Link view="services" name={service} />, sortBy: row => row.service },
  { title: 'Effect', cell: ({ kind }) => BADGES[kind], sortBy: row => row.kind },
  { title: 'What', cell: ({ what }) => what, sortBy: row => row.what },
  { title: 'Before', cell: ({ before }) => <Values values={before} /> },
  { title: 'After', cell: ({ after }) => <Values values={after} /> },
]

export function PlanView() {
  const [text, setText] = useState('')
  const [result, setResult] = useState<ShownPreview | { readonly error: string } | 'waiting'>()
  const preview = async (change: string) => {
    setText(change)
    setResult('waiting')
    setResult(await post<ShownPreview>('plan', change).catch((error: Error) => ({ error: error.message })))
  }
  const read = async (files: FileList | null | undefined) => {
    if (!files?.length) return
    const texts = await Promise.all([...files].map(file => file.text()))
    await preview(texts.join('\n---\n'))
  }
  return (
    <>
      <Heading title="Try a change">See what a change would do to addresses and nodes. Nothing is applied.</Heading>
      <section
        class="card padded stack"
        aria-label="The change"
        onDragOver={event => event.preventDefault()}
        onDrop={event => {
          event.preventDefault()
          void read(event.dataTransfer?.files)
        }}
      >
        <label for="change">
          Drop YAML files here, or write what you would give to <code>kubectl apply</code>
        </label>
        <textarea
          id="change"
          rows={10}
          spellcheck={false}
          value={text}
          onInput={({ currentTarget }) => setText(currentTarget.value)}
        />
        <div class="row">
          <button
            type="button"
            class="primary"
            disabled={text.trim() === '' || result === 'waiting'}
            onClick={() => preview(text)}
          >
            Show what would change
          </button>
          <label class="button">
            Open files
            <input
              class="unseen"
              type="file"
              multiple
              accept=".yaml,.yml,.json"
              onChange={({ currentTarget }) => read(currentTarget.files)}
            />
          </label>
        </div>
      </section>
      <div class="stack" aria-live="polite">
        {result === 'waiting' ? <Loading>Calculating …</Loading> : result && <Result result={result} />}
      </div>
    </>
  )
}

function Result({ result }: { readonly result: ShownPreview | { readonly error: string } }) {
  if ('error' in result)
    return (
      <Notice status="fail">
        <pre>{result.error}</pre>
      </Notice>
    )
  const { changes, services, warnings, assumptions } = result
  return (
    <>
      <Card title="What would change">
        <Table
          label="effects"
          rows={effectsOf(changes)}
          columns={COLUMNS}
          textsOf={({ service, before, after }) => [service, ...before, ...after]}
          empty={`None of ${count(services, 'Service')} would change.`}
        />
      </Card>
      <Few items={warnings} most={5} class="stack">
        {text => <Notice status="warn">{sentence(text)}</Notice>}
      </Few>
      <Few items={assumptions} most={5} class="lines quiet">
        {text => `Assumed: ${text}`}
      </Few>
    </>
  )
}

function Values({ values }: { readonly values: readonly string[] }) {
  if (values.length === 0) return <span class="quiet">none</span>
  return (
    <Few items={values} most={4} class="lines">
      {text => text}
    </Few>
  )
}
