/** Runs `metallbctl ui` for a lab, and opens its page in Chromium. */
import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import { buildSync } from 'esbuild'
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core'
import type { Lab } from '../../src/lab/index.ts'

/** It asks nobody but the page. Chromium has no sandbox for root. */
const FLAGS = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
]

/** Long enough for an overloaded machine. */
export const TIMEOUT_MS = 120_000

export interface Opened {
  readonly page: Page
  readonly browser: Browser
  /** An address that was not used yet. */
  nextAddress(): string
  close(): Promise<void>
}

export async function openConsole(
  lab: Pick<Lab, 'kubeconfig'>,
  args: readonly string[] = [],
  context: BrowserContextOptions = {},
): Promise<Opened> {
  const words = ['bin/metallbctl.js', 'ui', '--kubeconfig', lab.kubeconfig, ...args]
  const command = spawn(process.execPath, words, { stdio: ['ignore', 'pipe', 'inherit'] })
  let address = ''
  await new Promise<void>((resolve, reject) => {
    command.once('exit', code => reject(new Error(`metallbctl ui ended with ${code}`)))
    createInterface({ input: command.stdout }).on('line', line => {
      address = /http:\S+/.exec(line)?.[0] ?? address
      if (address !== '') resolve()
    })
  })
  const { page, browser } = await openPage(address, context).catch(error => {
    command.kill('SIGTERM')
    throw error
  })
  return {
    page,
    browser,
    nextAddress: () => address,
    close: async () => {
      await browser.close()
      command.kill('SIGTERM')
    },
  }
}

export async function openPage(address: string, context: BrowserContextOptions = {}) {
  const browser = await chromium.launch({ executablePath: '/usr/bin/chromium', args: FLAGS })
  const page = await browser.newPage({ viewport: { width: 1200, height: 700 }, ...context })
  page.setDefaultTimeout(TIMEOUT_MS)
  await page.goto(address)
  return { page, browser }
}

/** See test/page. */
export async function accessibilityProblems(page: Page): Promise<string[]> {
  const entryPoints = ['test/page/accessibility.ts']
  const { outputFiles } = buildSync({ entryPoints, bundle: true, format: 'iife', globalName: 'checks', write: false })
  return await page.evaluate(`${outputFiles[0]!.text}; checks.accessibilityProblems()`)
}
