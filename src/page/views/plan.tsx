/** A change before it is applied: which addresses and owners would move. */
import { useState } from 'preact/hooks'
import { sentence } from '../../core/text/words.ts'
import type { ChangeFile } from '../../inspect/console/index.ts'
import type { ShownPreview } from '../../inspect/plan/index.ts'
import { post } from '../live.tsx'
import { Card, Few, Heading, Loading } from '../parts/layout.tsx'
import { Link } from '../parts/links.tsx'
import { Badge, Notice } from '../parts/status.tsx'
import { type Column, Table } from '../parts/table.tsx'
import { clock, count } from '../text.ts'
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

/** `at` is in milliseconds since 1970. */
type Outcome = (ShownPreview & { readonly at: number }) | { readonly error: string }

interface DraftState {
  readonly files: readonly ChangeFile[]
  /** Always of these files: whatever changes them removes it. */
  readonly result?: Outcome | 'waiting'
}

export interface Draft extends DraftState {
  edit(files: readonly ChangeFile[]): void
  open(chosen: readonly File[]): Promise<void>
  preview(files: readonly ChangeFile[]): Promise<void>
}

/** What the user types, in place of a file. */
const TYPED: ChangeFile = { name: 'text', text: '' }

export function useDraft(): Draft {
  const [state, setState] = useState<DraftState>({ files: [TYPED] })
  const failure = (error: Error) => ({ error: error.message })
  const preview = async (files: readonly ChangeFile[]) => {
    setState({ files, result: 'waiting' })
    const result = await post<ShownPreview>('plan', JSON.stringify(files)).then(
      found => ({ ...found, at: Date.now() }),
      failure,
    )
    setState(latest => (latest.files === files ? { files, result } : latest))
  }
  const open = async (chosen: readonly File[]) => {
    if (chosen.length === 0) return
    await Promise.all(chosen.map(read)).then(preview, error => setState({ files: [TYPED], result: failure(error) }))
  }
  return { ...state, edit: files => setState({ files }), open, preview }
}

async function read(file: File): Promise<ChangeFile> {
  const text = await file.text().catch(() => {
    throw new Error(`${file.name}: the browser cannot read this file`)
  })
  return { name: file.name, text }
}

export function PlanView({ draft: { files, result, edit, open, preview } }: { readonly draft: Draft }) {
  const isEmpty = files.every(({ text }) => text.trim() === '')
  return (
    <>
      <Heading title="Try a change">See what a change would do to addresses and nodes. Nothing is applied.</Heading>
      <section
        class="card padded stack"
        aria-label="The change"
        onDragOver={event => event.preventDefault()}
        onDrop={event => {
          event.preventDefault()
          void open([...(event.dataTransfer?.files ?? [])])
        }}
      >
        <p>
          Drop YAML files here, or write what you would give to <code>kubectl apply</code>
        </p>
        {files.map((file, index) => (
          <label key={index}>
            <b class={file.name === TYPED.name ? 'unseen' : ''}>{file.name}</b>
            <textarea
              rows={files.length === 1 ? 10 : 5}
              spellcheck={false}
              value={file.text}
              onInput={({ currentTarget }) => edit(files.with(index, { ...file, text: currentTarget.value }))}
            />
          </label>
        ))}
        <div class="row">
          <button
            type="button"
            class="primary"
            disabled={isEmpty || result === 'waiting'}
            onClick={() => preview(files)}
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
              onChange={({ currentTarget }) => {
                void open([...(currentTarget.files ?? [])])
                currentTarget.value = '' // otherwise choosing the same file again is no change
              }}
            />
          </label>
          <button type="button" onClick={() => edit([TYPED])}>
            Clear
          </button>
        </div>
      </section>
      <div class="stack" aria-live="polite">
        {result === 'waiting' ? <Loading>Calculating …</Loading> : result && <Result result={result} />}
      </div>
    </>
  )
}

function Result({ result }: { readonly result: Outcome }) {
  if ('error' in result)
    return (
      <Notice status="fail">
        <pre>{result.error}</pre>
      </Notice>
    )
  const { changes, services, warnings, assumptions, at } = result
  return (
    <>
      <Card title="What would change" aside={<small>Compared with the cluster at {clock(at)}</small>}>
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
