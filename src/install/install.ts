/** `metallbctl install`: reads the cluster, makes the plan, asks, and carries the plan out. */
import { seeDocs } from '../core/text/manual.ts'
import { Failed } from '../inspect/failed.ts'
import type { Terminal } from '../ports/index.ts'
import { applyChange, CannotHeal, checkUnchanged, deliverImages, GotWorse } from './carry-out/index.ts'
import { linesFor } from './command-lines.ts'
import { howToSkip, requireNoError } from './finding.ts'
import { type DeployedImages, referencesOf } from './images.ts'
import { isReady } from './objects.ts'
import { type Change, describePlan, makePlan, type Plan } from './plan/index.ts'
import { readCluster } from './read/index.ts'
import type { Host, Request } from './request.ts'

export const NOTHING_CHANGED = 'Nothing in the cluster was changed.'

/** @throws Failed, with the cause and the state in which the cluster is left */
export async function install(host: Host, request: Request): Promise<void> {
  const made: string[] = []
  try {
    await run(host, request, made)
  } catch (error) {
    throw new Failed(`${(error as Error).message}\n\n${afterFailure(error, made)}`, {}, { cause: error })
  }
}

async function run(host: Host, request: Request, made: string[]): Promise<void> {
  const { terminal } = host
  const { options, invocation } = request
  const plan = makePlan(await terminal.step('checking the cluster', () => readCluster(host, request)), request)
  if ('message' in plan) throw new Error(plan.message)
  const { change, git, hasWork } = plan
  terminal.print(describePlan(plan, request))
  requireNoError(plan.findings)
  // The way back comes first, because a run that is killed prints no last lines.
  if (change && hasWork) printUndo(terminal, change)

  if (options.isDryRun) {
    if (git) terminal.print(`\n${git.linesWith(plan.delivery.images)}`)
    terminal.print('\nThis dry run has changed nothing.')
    return printList(terminal, 'The Helm command would be:', helmLines(request, plan, plan.delivery.images))
  }
  if (change && !hasWork) {
    await checkUnchanged(host, request, plan)
    return change.isPartOfSwitch ? printUndo(terminal, change) : undefined
  }
  terminal.print('')
  if (!options.isConfirmed) await terminal.confirm(git ? 'Go on?' : `Deploy to ${invocation.context}?`)
  const images = await deliverImages(host, request, plan, made)
  if (git) return terminal.print(`\n${git.linesWith(images)}`)
  if (change === undefined) return printImages(terminal, plan, images)
  made.push(change.target)
  await changeCluster(host, request, plan, change, images)
}

async function changeCluster(host: Host, request: Request, plan: Plan, change: Change, images: DeployedImages) {
  const { terminal } = host
  if (request.options.isVerbose) printList(terminal, 'The Helm command is:', helmLines(request, plan, images))
  try {
    const oldProblems = await applyChange(host, request, plan, images)
    printList(terminal, 'These problems were there before this run:', oldProblems)
  } catch (error) {
    if (change.isPartOfSwitch || error instanceof CannotHeal) printUndo(terminal, change)
    throw error
  }
  const skipped = plan.nodes.filter(node => !isReady(node)).map(({ metadata }) => metadata.name)
  terminal.print(skipped.length > 0 ? `MetalLB is running, except on ${skipped.join(', ')}.` : 'MetalLB is running.')
  printNextSteps(terminal, request, plan, change)
  if (change.isPartOfSwitch) printUndo(terminal, change)
}

function helmLines(request: Request, { change, place }: Plan, images: DeployedImages): string[] {
  const action = change?.actionWith(images)
  return action?.program === 'helm' ? [linesFor(request, place).of('helm', action.argsFor(request.product.chart))] : []
}

function printList(terminal: Terminal, title: string, lines: readonly string[]): void {
  if (lines.length > 0) terminal.print([title, ...lines].join('\n  '))
}

function printUndo(terminal: Terminal, { isPartOfSwitch, undo }: Change): void {
  printList(terminal, `To undo ${isPartOfSwitch ? 'the switch' : 'this run'}:`, undo)
}

function printImages(terminal: Terminal, { delivery: { installed } }: Plan, images: DeployedImages): void {
  printList(terminal, '\nThe images are:', referencesOf(images))
  if (installed !== undefined && installed.tag !== images.tag)
    terminal.print(
      `warning: MetalLB runs with the tag ${installed.tag}, so these images do not help a node that lacks that one. ` +
        'Upgrade to them: run this without --images-only, or change the tag in Git.',
    )
}

function printNextSteps(terminal: Terminal, request: Request, plan: Plan, { verb }: Change): void {
  const lines = linesFor(request, plan.place)
  if (verb === 'install') terminal.print(`For a first Service, ${seeDocs('docs/guide/first-steps.md#3-a-service')}.`)
  if (verb !== 'upgrade')
    printList(terminal, 'To check it, and to test the failover from a machine outside the cluster:', [
      lines.of('metallbctl', ['status']),
      lines.of('metallbctl', ['test']),
    ])
  if (plan.delivery.importNodes.length > 0)
    terminal.print(`A node that is new or was skipped has no images. For it, run: ${lines.install(['--images-only'])}`)
}

function afterFailure(error: unknown, made: readonly string[]): string {
  if (error instanceof GotWorse) return 'The status above names the causes, and what to do next.'
  if (error instanceof CannotHeal)
    return `Undo it with the commands above, or remove the cause and run this again. ${howToSkip('stuck-pods')}`
  if (made.length === 0) return NOTHING_CHANGED
  return `These exist now, and the last one may be incomplete:
${made.map(what => `- ${what}`).join('\n')}
To go on, run the command again. To remove MetalLB, ${seeDocs('docs/guide/upgrading.md#remove-metallb')}.`
}
