/** The form in which problems are declared, and how the rows of a phase become checks. */
import type { ConfigSubject, NodeSubject, PeerSubject, ServiceFacts, ServiceSubject } from './facts.ts'
import { type Check, type Finding, type Phase, quoted, unknown } from './finding.ts'
import type { Span } from './path/model.ts'

export type Findings = Finding | readonly Finding[] | undefined

/** What a diagnosis can be about. `cluster` is what concerns every Service. */
export interface Subjects {
  readonly cluster: ServiceFacts
  readonly service: ServiceSubject
  readonly node: NodeSubject
  readonly peer: PeerSubject
  readonly config: ConfigSubject
}

/** For each kind of subject: weighs the evidence, and returns the sentence and the remedy. */
type Finders = { readonly [Kind in keyof Subjects]?: (subject: Subjects[Kind]) => Findings }

/** Headings of docs/guide/troubleshooting.md. */
export const GUIDE = {
  running: 'does-metallb-run',
  configuration: '1-is-the-configuration-valid',
  address: '2-no-address',
  announcing: '3-an-address-and-no-node-announces-it',
  layer2: '4-announced-by-layer-2-and-not-reachable',
  apiServer: 'a-node-without-the-api-server',
  bgp: '5-announced-by-bgp',
  traffic: '6-announced-answered-and-still-no-traffic',
  permissions: 'rbac-for-querying-speakers',
} as const

/** A phase, or a part of one that fails by itself. `client` is the end of the path, at which every failure shows. */
export type Stage =
  Phase | 'controller' | 'webhook' | 'pool' | 'advertisement' | 'membership' | 'address' | 'router' | 'client'

export interface Problem<Code extends string = string> extends Finders {
  readonly code: Code
  /** The name of the check that it fails. */
  readonly check: string
  /** The evidence for it, as the guide lists it. */
  readonly seen: string
  /** The evidence against it. */
  readonly unless?: string
  /** The heading of the guide that says more. By default that of its phase. */
  readonly anchor?: (typeof GUIDE)[keyof typeof GUIDE]
  /** It says what does not work, and another problem may be the reason. Only symptoms are explained. */
  readonly isSymptom?: true
  /** What it is a symptom of. By default its phase. */
  readonly stage?: Stage
  /**
   * The stages whose symptoms it explains, even as a warning. By default a failure explains the symptoms after it in
   * the table, and a warning explains none. `timeouts` are the findings with `isTimeout`, in any stage.
   */
  readonly affects?: readonly (Stage | 'timeouts')[]
  /** The hops that packets miss because of it. Between two problems of the path, only their hops decide. */
  readonly breaks?: Span
  /** It must be repaired, but by itself it keeps no client from a Service that is announced already. */
  readonly sparesTraffic?: true
  /** Even as a warning it fails some clients. That goes without saying if it `breaks` hops or `affects` the client. */
  readonly breaksClients?: true
}

/** What a check says if none of its problems is found: that it passes, or why it was not made. */
export interface Otherwise extends Finders {
  readonly code?: undefined
  readonly check: string
  /** Other checks of the phase whose problems leave nothing to say either. */
  readonly after?: readonly string[]
}

/** In the order in which their checks are printed. */
export type Rows<Code extends string = string> = readonly (Problem<Code> | Otherwise)[]

export type CodeOf<Row> = Row extends { readonly code: infer Code extends string } ? Code : never

/** Keeps the codes as types, from which the table derives their union. */
export function defineProblems<const Declared extends Rows>(rows: Declared): Rows<CodeOf<Declared[number]>> {
  return rows as Rows<CodeOf<Declared[number]>>
}

export function checksOf<Code extends string>(
  phase: Phase,
  rows: Rows<Code>,
  find: (row: Finders) => Findings,
): Check<Code>[] {
  const run = (row: Rows<Code>[number]): Check<Code>[] => {
    const { check, code } = row
    try {
      return [find(row) ?? []].flat().map(found => ({
        phase,
        check,
        ...(code && { problem: code }),
        ...('breaks' in row && { breaks: row.breaks }),
        ...found,
      }))
    } catch (error) {
      // An object of a form that one row does not expect must not cost the findings of all others.
      return [
        {
          phase,
          check,
          ...unknown(`metallbctl failed in its check ${code ?? check}`, {
            cause: quoted((error as Error).message),
            fix: 'report this as a bug, with metallbctl bundle',
          }),
        },
      ]
    }
  }
  const problems = new Map(rows.map(row => [row, row.code === undefined ? [] : run(row)]))
  const troubled = new Set(rows.filter(row => problems.get(row)!.length > 0).map(({ check }) => check))
  return rows.flatMap(row => {
    if (row.code !== undefined) return problems.get(row)!
    return [row.check, ...((row as Otherwise).after ?? [])].some(check => troubled.has(check)) ? [] : run(row)
  })
}
