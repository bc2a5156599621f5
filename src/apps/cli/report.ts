/** Prints what `explain` and `diagnose` find out about a Service, or about the Services that have an address. */
import { print, style } from '../../adapters/system/terminal.ts'
import { escapeControls } from '../../core/text/controls.ts'
import type { Status } from '../../inspect/diagnose/index.ts'
import { Failed } from '../../inspect/failed.ts'
import { type AddressUse, lookUpAddress, NOT_FOR_POOLS } from '../../inspect/status/index.ts'
import { EXIT } from './command.ts'
import type { AddressSubject, Subject } from './service-name.ts'
import type { Source } from './source.ts'

export interface Report {
  readonly text: string
  readonly json: string
  readonly exitCode: number
}

/** Each of the Services that share an address costs a reading of the cluster. */
const MAX_SHARING = 5

export function exitCodeFor({ status }: { readonly status: Status }): number {
  if (status === 'fail') return EXIT.failed
  return status === 'unknown' ? EXIT.unknown : EXIT.ok
}

/** Returns the exit code. */
export function printReport({ text, json, exitCode }: Report, output: string): number {
  print(output === 'json' ? json : text)
  return exitCode
}

/** `field` is where the JSON about an address has the reports. Returns the exit code. */
export async function reportOn(
  subject: Subject | AddressSubject,
  source: Source,
  output: string,
  field: string,
  about: (key: string) => Promise<Report>,
): Promise<number> {
  if ('key' in subject) return printReport(await about(subject.key), output)
  const use = await useOf(subject, source)
  const reports: Report[] = []
  for (const key of use.services.slice(0, MAX_SHARING)) reports.push(await about(key))
  const codes = reports.map(({ exitCode }) => exitCode)
  const withoutService = use.state === 'unknown' ? EXIT.unknown : EXIT.failed
  const worst = [EXIT.failed, EXIT.unknown, EXIT.ok].find(code => codes.includes(code))
  const more = use.services.length > MAX_SHARING ? [`Only the first ${MAX_SHARING} Services are shown.\n`] : []
  const report = {
    text: [useText(use), ...reports.map(({ text }) => text), ...more].join('\n'),
    json: `${JSON.stringify({ ...use, [field]: reports.map(({ json }) => JSON.parse(json)) }, null, 2)}\n`,
    exitCode: worst ?? withoutService,
  }
  return printReport(report, output)
}

/** The Service that is meant, or the first one with the address. @throws Failed if none has it */
export async function keyOf(subject: Subject | AddressSubject, source: Source): Promise<string> {
  if ('key' in subject) return subject.key
  const { address, summary, services } = await useOf(subject, source)
  if (services[0] === undefined) throw new Failed(`${address} ${summary}`)
  return services[0]
}

async function useOf({ address, own }: AddressSubject, source: Source): Promise<AddressUse> {
  const cluster = await source.list({ own: own ?? source.own, without: NOT_FOR_POOLS })
  return lookUpAddress(cluster, address)
}

function useText({ address, summary, notes, fix }: AddressUse): string {
  const lines = [summary, ...notes.map(note => `  ${note}`), ...(fix === undefined ? [] : [`Next: ${fix}`])]
  return `${style(address, 'bold')} ${lines.map(line => escapeControls(line)).join('\n')}\n`
}
