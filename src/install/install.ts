/** `metallbctl install`: reads the cluster, makes the plan, asks, and carries the plan out. */
import { seeDocs } from '../core/text/manual.ts'
import { Failed } from '../inspect/failed.ts'
import type { Terminal } from '../ports/index.ts'
import { applyChange, CannotHeal, deliverImages, GotWorse } from './carry-out/index.ts'
import { linesFor } from './command-lines.ts'
import { isError } from './finding.ts'
import { type DeployedImages, referencesOf } from './images.ts'
import { isReady } from './objects.ts'
import { type Change, describePlan, makePlan, type Plan } from './plan/index.ts'
import { readCluster } from './read/index.ts'
import type { Host, Request } from './request.ts'
import { IMPORT_IMAGE } from './temporary-pods.ts'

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
  const plan = makePlan(await terminal.step('checking the cluster', () => readCluster(host, request)), request)
  if ('message' in plan) throw new Error(plan.message)
  terminal.print(describePlan(plan, request))
  if (plan.findings.some(isError)) throw new Error('MetalLB would not work in this cluster')

  if (request.options.isDryRun) {
    terminal.print('\nThis dry run has changed nothing.')
    printList(terminal, 'The Helm command would be:', helmLines(request, plan, plan.delivery.images))
    return
  }
  if (!request.options.isConfirmed) await terminal.confirm(`\nDeploy to ${request.invocation.context}?`)
  const images = await deliverImages(host, request, plan, made)
  if (plan.change === undefined) return printImages(terminal, plan, images)
  made.push(plan.change.target)
  await changeCluster(host, request, plan, plan.change, images)
}

async function changeCluster(host: Host, request: Request, plan: Plan, change: Change, images: DeployedImages) {
  const { terminal } = host
  const isSwitch = change.verb === 'take over'
  const printUndo = () => printList(terminal, `To undo ${isSwitch ? 'the switch' : 'this run'}:`, change.undo)
  for (const line of helmLines(request, plan, images)) terminal.print(`\n  ${line}\n`)
  try {
    const oldProblems = await applyChange(host, plan, change, images)
    printList(terminal, 'These problems were there before this run:', oldProblems)
  } catch (error) {
    if (isSwitch || error instanceof CannotHeal) printUndo()
    throw error
  }
  printNextSteps(terminal, request, plan)
  if (isSwitch) printUndo()
  printHighAvailability(terminal, request, plan)
}

function helmLines(request: Request, { change, place }: Plan, images: DeployedImages): string[] {
  const action = change?.actionWith(images)
  return action?.program === 'helm' ? [linesFor(request, place).of('helm', action.argsFor(request.product.chart))] : []
}

function printList(terminal: Terminal, title: string, lines: readonly string[]): void {
  if (lines.length > 0) terminal.print([title, ...lines].join('\n  '))
}

function printImages(terminal: Terminal, { delivery: { installed } }: Plan, images: DeployedImages): void {
  printList(terminal, '\nThe images are:', referencesOf(images))
  if (installed !== undefined && installed.tag !== images.tag)
    terminal.print(
      `warning: MetalLB runs with the tag ${installed.tag}, so these images do not help a node that lacks that one. ` +
        'Upgrade to them: run this without --images-only, or change the tag in Git.',
    )
}

function printNextSteps(terminal: Terminal, request: Request, { place, nodes, delivery, change }: Plan): void {
  const lines = linesFor(request, place)
  const skipped = nodes.filter(node => !isReady(node)).map(({ metadata }) => metadata.name)
  terminal.print(skipped.length > 0 ? `MetalLB is running, except on ${skipped.join(', ')}.` : 'MetalLB is running.')
  if (change?.verb === 'install')
    terminal.print(`For a first Service, ${seeDocs('docs/guide/first-steps.md#3-a-service')}.`)
  printList(terminal, 'To check it and your Services with metallbctl:', [lines.of('metallbctl', ['status'])])
  printList(terminal, 'To test the failover in your network, from a machine outside the cluster:', [
    lines.of('metallbctl', ['test']),
  ])
  if (delivery.method === 'import')
    terminal.print(`A node that is new or was skipped has no images. For it, run: ${lines.install(['--images-only'])}`)
}

/** The next run remembers the registry, but not how the images got there. */
function printHighAvailability(terminal: Terminal, request: Request, { place, change }: Plan): void {
  if (!change?.highAvailabilityArgs.length) return
  const { isPlainHttp, importImage } = request.options
  const args = [...change.highAvailabilityArgs]
  if (isPlainHttp) args.push('--plain-http')
  if (importImage !== IMPORT_IMAGE) args.push('--import-image', importImage)
  const line = linesFor(request, place).install(args)
  printList(terminal, 'To turn on high availability, so that a dead node costs about a second:', [line])
}

function afterFailure(error: unknown, made: readonly string[]): string {
  if (error instanceof GotWorse) return 'The status above names the causes, and what to do next.'
  if (error instanceof CannotHeal) return 'Undo it with the commands above, or remove the cause and run this again.'
  if (made.length === 0) return NOTHING_CHANGED
  return `These exist now, and the last one may be incomplete:
${made.map(what => `- ${what}`).join('\n')}
To go on, run the command again. To remove MetalLB, ${seeDocs('docs/guide/upgrading.md#remove-metallb')}.`
}
