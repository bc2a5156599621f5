/** `metallbctl plan`: predicts addresses and announcements from files or a cluster, before and after a change. */

import { statSync } from 'node:fs'
import { print, printError } from '../../../adapters/system/terminal.ts'
import { nameOf } from '../../../adapters/system/text-file.ts'
import { isOurs } from '../../../api/index.ts'
import { formatProblem, formatWithHint, type Problem } from '../../../core/config/index.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import { escapeControls } from '../../../core/text/controls.ts'
import { counted, shortList } from '../../../core/text/words.ts'
import { Failed } from '../../../inspect/failed.ts'
import { deletionOf, ignoredEndpoints, lackingIn, type Preview, previewChange } from '../../../inspect/plan/index.ts'
import { clusterOf, ESSENTIAL, installationIn, type KindName, listCluster } from '../../../inspect/source/index.ts'
import { type Command, EXIT, type Flags, type Given, UsageError } from '../command.ts'
import { DECISION_FLAGS, decisionOptions } from '../decision-flags.ts'
import { readObjectFiles } from '../files.ts'
import { openCluster } from '../live.ts'
import { runCommand } from '../run-command.ts'
import { CLUSTER, FILES, INSTALLATION_ONLY, OUTPUT } from '../shared-flags.ts'
import { changeText, printJson, stateText } from './print.ts'

const FLAGS = {
  ...FILES,
  live: { type: 'boolean', help: 'start from the current state of the cluster' },
  with: { type: 'string', multiple: true, value: 'FILE|DIR|-', help: 'files with the change to apply' },
  prune: { type: 'boolean', help: "take these files as MetalLB's whole configuration, and delete what they lack" },
  strict: { type: 'boolean', help: 'fail if an address, its last announcement or a BGP session would be lost' },
  ...INSTALLATION_ONLY,
  ...CLUSTER,
  ...DECISION_FLAGS,
  ...OUTPUT,
} as const satisfies Flags

type Planned = Extract<Preview, { kind: 'preview' }>
type Values = Given<typeof FLAGS>['values'] & { readonly file: readonly string[] }

/**
 * Exit codes: 0 planned; 1 the configuration is not valid, or `--strict` finds a disruption; 2 a file is not readable,
 * or `--strict` cannot tell; 3 usage; 4 the cluster does not answer.
 */
export const PLAN: Command<typeof FLAGS> = {
  name: 'plan',
  forms: ['-f FILE|DIR|-… [--with CHANGE.yaml]…', '--live [--with CHANGE.yaml]…'],
  examples: ['--live --with pools.yaml', '--live --with config/ --prune --strict'],
  flags: FLAGS,
  async run({ values, positionals }) {
    const file = [...(values.file ?? []), ...positionals]
    if (Boolean(values.live) === file.length > 0) throw new UsageError('give either files (-f) or --live')
    if (values.prune && values.with === undefined) throw new UsageError('--prune needs the files of --with')
    return plan({ ...values, file })
  },
}

export const planCommand = (args: readonly string[]) => runCommand(PLAN, args)

const NEEDED: readonly KindName[] = [...ESSENTIAL, 'services', 'endpointSlices']
/** A plan can do without these, but could then overlook a disruption. The Pods show the class of the Services. */
const NEEDED_FOR_STRICT: readonly KindName[] = [...NEEDED, 'bgpAdvertisements', 'peers', 'bfdProfiles', 'pods']

async function plan(values: Values): Promise<number> {
  const written = readObjectFiles(values.with ?? [])
  const kube = values.live ? (await openCluster(values)).kube : undefined
  const namespace = await installationIn(values['metallb-namespace'] ?? values.namespace, kube)
  const objects = readObjectFiles(values.file)
  const given = kube
    ? await listCluster(kube, { namespace }, values.strict ? NEEDED_FOR_STRICT : NEEDED)
    : clusterOf(objects, namespace)
  const lacking = lackingIn(written, given, namespace)
  const change = values.prune ? [...written, ...lacking.map(deletionOf)] : written
  const detail = values.output === 'json' ? 'full' : 'short'
  const preview = previewChange(given, change, namespace, decisionOptions(values), detail)
  if (preview.kind !== 'preview')
    throw invalid(preview.problems, preview.before ? 'the configuration' : 'with the change the configuration')
  const assumptions = [...new Set([...ignoredEndpoints(objects), ...preview.assumptions])]
  printPlan(values, { ...preview, assumptions }, pruneNote(values, written, lacking))
  return values.strict ? strictExitCode(preview) : EXIT.ok
}

function invalid(problems: readonly Problem[], what: string): Failed {
  const lines = [...new Set(problems.map(problem => `\n  ${formatWithHint(problem)}`))]
  return new Failed(`${what} is not valid, so the last valid one stays in force:${lines.join('')}`, { problems })
}

function printPlan(values: Values, preview: Planned, note: string | undefined): void {
  if (values.output !== 'json') print(`Compared: ${comparisonText(values)}\n\n`)
  for (const warning of preview.plan.warnings) printError(`metallbctl plan: warning: ${formatProblem(warning)}\n`)
  for (const assumption of preview.assumptions) printError(`metallbctl plan: assumed: ${assumption}\n`)
  if (values.output === 'json') {
    if (note !== undefined) printError(`metallbctl plan: ${note}\n`)
    printJson(preview)
  } else print(values.with === undefined ? stateText(preview) : changeText(preview, note))
}

const MAX_NAMED_OBJECTS = 10

/** Says what becomes of the stored objects that the files lack. */
function pruneNote(values: Values, written: readonly KubeObject[], lacking: readonly KubeObject[]): string | undefined {
  if (lacking.length === 0) return undefined
  const names = lacking.map(({ kind, metadata }) => `${kind} ${metadata.name}`)
  const list = escapeControls(shortList(names, ', ', MAX_NAMED_OBJECTS))
  if (values.prune) return `Deleted, because the files lack them: ${list}.`
  return mayBeWhole(values.with ?? [], written)
    ? `Kept, although the files lack them: ${list}. --prune deletes them.`
    : undefined
}

/** A folder or a rendering may be the whole configuration. A file with one object is an edit. */
function mayBeWhole(paths: readonly string[], written: readonly KubeObject[]): boolean {
  const isFile = (path: string) => statSync(path, { throwIfNoEntry: false })?.isFile()
  return !paths.every(isFile) || written.filter(isOurs).length > 1
}

function strictExitCode({ plan, disruptions }: Planned): number {
  if (disruptions.length > 0) {
    printError(`metallbctl plan: --strict fails on ${counted(disruptions.length, 'disruption')}\n`)
    return EXIT.failed
  }
  if (plan.cluster.snapshot.nodes?.length) return EXIT.ok
  printError(
    'metallbctl plan: --strict cannot judge announcements without Nodes: add them to the files, or use --live\n',
  )
  return EXIT.unknown
}

/** "No changes" says nothing about a cluster that was not read. */
function comparisonText({ live, file, with: change = [] }: Values): string {
  const names = (paths: readonly string[]) => escapeControls(shortList(paths.map(nameOf)))
  const subject = live ? 'the cluster' : names(file)
  const compared =
    change.length > 0
      ? `${subject} before and after applying ${names(change)}`
      : `the plan for ${subject} with the addresses in the statuses of ${live ? 'its Services' : 'the Services there'}`
  return live ? compared : `${compared}. No cluster was read: for that, run plan --live --with FILE`
}
