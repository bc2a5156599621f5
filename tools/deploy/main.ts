/** `npm run deploy`: checks the cluster, asks, and then runs the image build, Helm and the closing check. */
import { createInterface } from 'node:readline/promises'
import { step } from '../step.ts'
import { formatFinding } from './checks.ts'
import { GotWorse } from './closing-check.ts'
import { isReady } from './cluster.ts'
import { describePlan } from './describe.ts'
import { contentTag, type DeployedImages, IMAGES } from './images.ts'
import { IMPORT_IMAGE, referenceOf } from './import.ts'
import { applyChange, deliverImages } from './install.ts'
import { resolveKubeconfig } from './kubeconfig.ts'
import { type Options, parseOptions, USAGE } from './options.ts'
import { makePlan, type Plan } from './plan.ts'
import { interruption, requireProgram } from './programs.ts'

async function deploy(options: Options, made: string[]): Promise<void> {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
    process.on(signal, () => interruption.abort(new Error('interrupted')))
  await requireProgram('kubectl')
  const kubeconfig = await resolveKubeconfig(options)
  console.log(`Context: ${kubeconfig.context} (${kubeconfig.server})`)
  const plan = await step('checking the cluster', () => makePlan(kubeconfig, options))
  const { change, findings, registry } = plan
  const canServe = findings.every(({ severity }) => severity !== 'error')
  if (canServe) console.log(`\n${describePlan(plan, options)}\n`)
  for (const finding of findings) console.log(formatFinding(finding))
  if (!canServe) throw new Error('MetalLB would not work in this cluster')

  if (options.isDryRun) {
    console.log('\nThis dry run has changed nothing.')
    const line = change?.commandLine?.({ registry, tag: plan.needsBuild ? 'TAG' : contentTag() })
    if (line) printList('The Helm command would be:', [line])
    return
  }
  if (!options.isConfirmed) await confirm(`\nDeploy to ${kubeconfig.context}?`)
  const images = await deliverImages(plan, options, made)
  if (change === undefined) return printImages(plan, images)
  made.push(change.target)
  try {
    const oldProblems = await applyChange(plan, change, images)
    printList('These problems were there before this run:', oldProblems)
    printNextSteps(plan)
  } finally {
    printList('To undo the switch:', change.undo)
  }
  printHighAvailability(plan, options)
}

function printList(title: string, lines: readonly string[]): void {
  if (lines.length > 0) console.log([title, ...lines].join('\n  '))
}

function printImages({ installedTag }: Plan, images: DeployedImages): void {
  const references = IMAGES.map(name => referenceOf(name, images))
  printList('\nThe images are:', references)
  if (installedTag !== undefined && installedTag !== images.tag)
    console.log(
      `warning: MetalLB runs with the tag ${installedTag}, so these images do not help a node that lacks that one. ` +
        'Upgrade to them: run this without --images-only, or change the tag in Git.',
    )
}

function printNextSteps({ cluster, nodes, registry, change }: Plan): void {
  const skipped = nodes.filter(node => !isReady(node)).map(({ metadata }) => metadata.name)
  console.log(skipped.length > 0 ? `MetalLB is running, except on ${skipped.join(', ')}.` : 'MetalLB is running.')
  if (change?.verb === 'install')
    console.log('docs/guide/first-steps.md#3-a-service goes on to a Service that answers.')
  printList('To check it and your Services with metallbctl:', [cluster.lineOf('metallbctl', ['status'])])
  if (registry === undefined)
    console.log('A node that is new or was skipped has no images. For it, run: npm run deploy -- --images-only')
}

/** The next run remembers the registry, but not how the images got there. */
function printHighAvailability({ cluster, change }: Plan, { isPlainHttp, importImage }: Options): void {
  if (!change?.highAvailabilityArgs.length) return
  const args = [...change.highAvailabilityArgs]
  if (isPlainHttp) args.push('--plain-http')
  if (importImage !== IMPORT_IMAGE) args.push('--import-image', importImage)
  printList('To turn on high availability, so that a dead node costs about a second:', [cluster.deployLine(args)])
}

async function confirm(question: string): Promise<void> {
  if (!process.stdin.isTTY) throw new Error('there is no terminal to ask on: add --yes')
  const terminal = createInterface(process.stdin, process.stdout)
  const answer = await terminal
    .question(`${question} [y/N] `, { signal: interruption.signal })
    .finally(() => terminal.close())
  if (!/^y(es)?$/i.test(answer.trim())) throw new Error('cancelled')
}

function afterFailure(error: unknown, made: readonly string[]): string {
  if (error instanceof GotWorse) return 'The status above names the causes, and what to do next.'
  if (made.length === 0) return 'Nothing in the cluster was changed.'
  return `These exist now, and the last one may be incomplete:
${made.map(what => `- ${what}`).join('\n')}
To go on, run the command again. docs/guide/upgrading.md says how to remove MetalLB.`
}

async function main(args: string[]): Promise<number> {
  if (args.includes('--help')) {
    console.log(USAGE)
    return 0
  }
  let options: Options | undefined
  const made: string[] = []
  try {
    // npm takes the flags before `--` for its own, and would run this without them.
    for (const flag of ['dry-run', 'images-only', 'context', 'kubeconfig'])
      if (process.env[`npm_config_${flag.replace('-', '_')}`]) throw new Error(`write -- before --${flag}`)
    options = parseOptions(args, process.env.INIT_CWD ?? process.cwd())
    await deploy(options, made)
    return 0
  } catch (error) {
    console.error(`metallb: ${(error as Error).message}\n\n${options ? afterFailure(error, made) : USAGE}`)
    return options ? 1 : 2
  }
}

process.exitCode = await main(process.argv.slice(2))
