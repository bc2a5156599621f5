/** `npm run deploy`: checks the cluster, asks, and then runs the image build, Helm and `metallbctl status --wait`. */
import { createInterface } from 'node:readline/promises'
import { step } from '../step.ts'
import { Cluster } from './cluster.ts'
import { describePlan } from './describe.ts'
import { contentTag } from './images.ts'
import { helmCommand, install } from './install.ts'
import { type Options, parseOptions, USAGE } from './options.ts'
import { makePlan } from './plan.ts'
import { interruption, requireProgram, shellLine } from './programs.ts'

async function deploy(options: Options, made: string[]): Promise<void> {
  await Promise.all([requireProgram('kubectl'), requireProgram('helm')])
  const cluster = await Cluster.current()
  console.log(`Context: ${cluster.context} (${cluster.server})`)
  const plan = await step('checking the cluster', () => makePlan(cluster, options))
  const canServe = plan.findings.every(({ severity }) => severity !== 'error')
  if (canServe) console.log(`\n${describePlan(plan)}\n`)
  for (const { severity, message } of plan.findings) console.log(`${severity}: ${message}`)
  if (!canServe) throw new Error('MetalLB would not work in this cluster')

  if (options.isDryRun) {
    const helm = helmCommand(cluster, plan, plan.needsBuild ? 'TAG' : contentTag())
    console.log(`\nThis dry run has changed nothing. The Helm command would be:\n  ${shellLine(helm)}`)
    return
  }
  if (!options.isConfirmed) await confirm(`\nDeploy to ${cluster.context}?`)
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
    process.on(signal, () => interruption.abort(new Error('interrupted')))
  await install(cluster, plan, options, made)
  console.log('MetalLB is running. docs/guide/first-steps.md goes on to a Service that answers.')
  if (plan.registry === undefined) console.log('A node that joins later has no images: run this command again then.')
}

async function confirm(question: string): Promise<void> {
  if (!process.stdin.isTTY) throw new Error('there is no terminal to ask on: add --yes')
  const terminal = createInterface(process.stdin, process.stdout)
  const answer = await terminal.question(`${question} [y/N] `).finally(() => terminal.close())
  if (!/^y(es)?$/i.test(answer.trim())) throw new Error('cancelled')
}

function afterFailure(made: readonly string[]): string {
  if (made.length === 0) return 'Nothing in the cluster was changed.'
  return `These exist now, and the last one may be incomplete:
${made.map(what => `- ${what}`).join('\n')}
To go on, run the command again. To remove MetalLB, see docs/guide/install.md#remove-and-install-again.`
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
    if (process.env.npm_config_dry_run) throw new Error('write -- before --dry-run')
    options = parseOptions(args, process.env.INIT_CWD ?? process.cwd())
    await deploy(options, made)
    return 0
  } catch (error) {
    console.error(`metallb: ${(error as Error).message}\n\n${options ? afterFailure(made) : USAGE}`)
    return options ? 1 : 2
  }
}

process.exitCode = await main(process.argv.slice(2))
