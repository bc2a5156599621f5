/** Runs the commands of the examples' workflow for pull requests, as GitHub's runner would. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parse } from 'yaml'
import { run } from '../../../src/lab/index.ts'
import { programFile } from '../../../src/lab/programs.ts'

interface Step {
  readonly name?: string
  readonly run?: string
}

interface Outcome {
  /** Undefined if all steps have passed. */
  readonly failedStep: string | undefined
  readonly output: string
  /** What the run's page would show. */
  readonly summary: string
}

/** `kubeconfig` is the text of the secret. The program of this checkout stands in for the installed one. */
export async function runWorkflow(repository: string, kubeconfig: string): Promise<Outcome> {
  const workflow = parse(readFileSync('examples/pull-request/github/workflow.yaml', 'utf8'))
  const steps = (workflow.jobs.check.steps as Step[]).filter(step => step.run?.includes('metallbctl '))
  const temporary = mkdtempSync(join(tmpdir(), 'workflow-'))
  const summaryFile = join(temporary, 'summary')
  writeFileSync(summaryFile, '')
  const env = {
    ...workflow.env,
    KUBECONFIG: '/no/such/file', // a step gets a cluster only from the secret
    KUBECONFIG_TEXT: kubeconfig,
    RUNNER_TEMP: temporary,
    GITHUB_STEP_SUMMARY: summaryFile,
  }
  const prelude = `cd '${repository}'; metallbctl() { '${process.execPath}' '${programFile('metallbctl')}' "$@"; }`
  let output = ''
  let failedStep: string | undefined
  for (const step of steps) {
    const { code, stdout, stderr } = await run(['bash', '-e', '-o', 'pipefail', '-c', `${prelude}\n${step.run}`], {
      env,
    })
    output += stdout + stderr
    if (code === 0) continue
    failedStep = step.name
    break
  }
  const summary = readFileSync(summaryFile, 'utf8')
  rmSync(temporary, { recursive: true })
  return { failedStep, output, summary }
}
