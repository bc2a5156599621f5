/** A change before it is applied: which addresses and owners would move. */
import { useState } from 'preact/hooks'
import type { PlannedChange, ShownPreview } from '../inspect/plan/index.ts'
import { ask } from './live.tsx'
import { count } from './text.ts'

const WHAT: Readonly<Record<PlannedChange['what'], string>> = {
  addresses: 'addresses',
  layer2: 'answering node',
  bgp: 'advertising nodes',
}

export function PlanView() {
  const [text, setText] = useState('')
  const [result, setResult] = useState<ShownPreview | { readonly error: string }>()
  const preview = async (change: string) => {
    setText(change)
    setResult(await ask<ShownPreview>('plan', change).catch((error: Error) => ({ error: error.message })))
  }
  const read = async (files: FileList | null | undefined) => {
    if (!files?.length) return
    const texts = await Promise.all([...files].map(file => file.text()))
    await preview(texts.join('\n---\n'))
  }
  return (
    <section
      aria-labelledby="plan"
      onDragOver={event => event.preventDefault()}
      onDrop={event => {
        event.preventDefault()
        void read(event.dataTransfer?.files)
      }}
    >
      <h2 id="plan">Try a change</h2>
      <p>
        Drop YAML files here, or write what you would give to <code>kubectl apply</code>. Nothing is applied.
      </p>
      <label for="change">Change</label>
      <textarea
        id="change"
        rows={12}
        spellcheck={false}
        value={text}
        onInput={({ currentTarget }) => setText(currentTarget.value)}
      />
      <p class="filter">
        <button type="button" disabled={text.trim() === ''} onClick={() => preview(text)}>
          Show what would change
        </button>
        <label>
          or open files{' '}
          <input
            type="file"
            multiple
            accept=".yaml,.yml,.json"
            onChange={({ currentTarget }) => read(currentTarget.files)}
          />
        </label>
      </p>
      <div aria-live="polite">{result !== undefined && <Result result={result} />}</div>
    </section>
  )
}

function Result({ result }: { readonly result: ShownPreview | { readonly error: string } }) {
  if ('error' in result) return <pre class="banner bad">{result.error}</pre>
  const { changes, services, warnings, assumptions } = result
  return (
    <>
      <h3>{changes.length === 0 ? `None of ${count(services, 'Service')} would change.` : 'What would change'}</h3>
      {changes.length > 0 && (
        <table>
          <thead>
            <tr>
              {['Service', 'Effect', 'What', 'Before', 'After'].map(title => (
                <th key={title} scope="col">
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {changes.map(({ namespace, name, what, kind, before, after }) => (
              <tr key={`${namespace}/${name} ${what}`}>
                <td>
                  {namespace}/{name}
                </td>
                <td class={kind === 'loses' ? 'bad' : ''}>{kind}</td>
                <td>{WHAT[what]}</td>
                <td>{before.join(', ') || 'none'}</td>
                <td>{after.join(', ') || 'none'}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {[...warnings, ...assumptions.map(text => `Assumed: ${text}`)].map(text => (
        <p key={text} class="quiet">
          {text}
        </p>
      ))}
    </>
  )
}
