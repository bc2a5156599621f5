/** The path from clients to one Service, link by link. */
import { useEffect, useState } from 'preact/hooks'
import type { PathStep, ServicePath } from '../inspect/console/index.ts'
import { ask, usePath } from './live.tsx'

const TITLES: Readonly<Record<PathStep['link'], string>> = {
  pool: 'Pool',
  advertisement: 'Advertisement',
  node: 'Node',
  router: 'Network',
  endpoints: 'Endpoints',
}

const WORDS: Readonly<Record<PathStep['status'], string>> = {
  pass: 'works',
  warn: 'warning',
  fail: 'broken',
  unknown: 'not known',
  skipped: 'not tried',
  unreached: 'not reached',
}

export function PathView({ service }: { readonly service: string }) {
  const current = usePath(service)
  return (
    <section aria-labelledby="path">
      <h2 id="path">{service}</h2>
      {current === undefined ? (
        <p>Asking the speakers …</p>
      ) : 'error' in current ? (
        <p class="banner bad">{current.error}</p>
      ) : (
        <Path path={current} />
      )}
    </section>
  )
}

function Path({ path }: { readonly path: ServicePath }) {
  const [tried, setTried] = useState<{ of: ServicePath; path?: ServicePath; error?: string }>()
  useEffect(() => setTried(undefined), [path.service])
  // What was tried holds until something changes.
  const result = tried?.of === path ? tried : undefined
  const { verdict, links, decisions } = result?.path ?? path
  const isTrying = result !== undefined && result.path === undefined && result.error === undefined
  const attempt = async () => {
    setTried({ of: path })
    const outcome = await ask<ServicePath>(`try?service=${encodeURIComponent(path.service)}`).then(
      found => ({ path: found }),
      (error: Error) => ({ error: error.message }),
    )
    setTried({ of: path, ...outcome })
  }
  return (
    <>
      <p class={verdict.status === 'fail' ? 'verdict bad' : 'verdict'}>
        {verdict.status === 'pass'
          ? 'Nothing is wrong as far as it can be seen from the cluster.'
          : sentence(verdict.summary)}
      </p>
      {verdict.fix !== undefined && <p>Next: {verdict.fix}</p>}
      <ol class="path">
        {links.map(link => (
          <PathLink key={link.link} {...link} />
        ))}
      </ol>
      <p>
        <button type="button" onClick={attempt} disabled={isTrying}>
          {isTrying ? 'The nodes are trying …' : 'Try it from the nodes'}
        </button>{' '}
        <span class="quiet">They send ARP requests for the address, and connect to the endpoints.</span>
      </p>
      {result?.error !== undefined && <p class="bad">{result.error}</p>}
      <h3>What every node decides</h3>
      <table>
        <thead>
          <tr>
            <th scope="col">Node</th>
            <th scope="col">Protocol</th>
            <th scope="col">Announces</th>
            <th scope="col">Why</th>
          </tr>
        </thead>
        <tbody>
          {decisions.map(({ node, protocol, announces, why }) => (
            <tr key={`${node} ${protocol}`}>
              <td>{node}</td>
              <td>{protocol}</td>
              <td>{announces ? <b>yes</b> : 'no'}</td>
              <td>{why}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  )
}

function PathLink({ link, status, names, checks }: PathStep) {
  const shown = checks.filter(check => check.status !== 'skipped' && check.status !== 'pass')
  return (
    <li class={status}>
      <h3>{TITLES[link]}</h3>
      <p class="state">{status === 'skipped' && names.length === 0 ? 'none' : WORDS[status]}</p>
      <ul class="plain">
        {names.slice(0, 6).map(name => (
          <li key={name}>{name}</li>
        ))}
        {names.length > 6 && <li>and {names.length - 6} more</li>}
      </ul>
      {shown.map(({ check, summary, evidence = [], node }) => (
        <div key={`${check} ${node} ${summary}`} class="finding">
          <p>{sentence(summary)}</p>
          {evidence.length > 0 && (
            <ul>
              {evidence.map(line => (
                <li key={line}>{line}</li>
              ))}
            </ul>
          )}
        </div>
      ))}
    </li>
  )
}

function sentence(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}
