// Makes the pictures of docs/images: npm run screenshots. The failover is that of a lab, and needs root. The other
// pictures show the generated clusters of the page's tests.
import type { Page } from 'playwright-core'
import { answerRequest } from '../../src/apps/cli/lab/requests.ts'
import { serveRequests, startLab } from '../../src/lab/index.ts'
import { go, launchBrowser, openConsole, openPage } from '../../test/framework/console/browser.ts'
import { type GeneratedCluster, LARGE, SMALL } from '../../test/framework/console/generated-cluster.ts'
import { serveGenerated } from '../../test/framework/console/generated-console.ts'
import { serveDemo } from '../../test/framework/lab/harness.ts'

/** Sharp on a dense screen. */
const SCREEN = { viewport: { width: 1440, height: 1000 }, deviceScaleFactor: 1.5 }

const shoot = (page: Page, name: string) => page.screenshot({ path: `docs/images/${name}.png` })

async function onGenerated(cluster: GeneratedCluster, work: (page: Page) => Promise<unknown>): Promise<void> {
  const [server, browser] = await Promise.all([serveGenerated(cluster), launchBrowser()])
  try {
    const page = await openPage(browser, server.address(), SCREEN)
    await page.getByText('connection refused').first().waitFor() // the speakers have answered
    await work(page)
  } finally {
    await browser.close()
    await server.close()
  }
}

async function shootFailover(): Promise<void> {
  const lab = await startLab({ name: 'screenshots', log: console.log })
  const requests = await serveRequests(lab.dir, request => answerRequest(lab, request))
  try {
    await serveDemo(lab)
    const screen = { ...SCREEN, viewport: { ...SCREEN.viewport, height: 700 } }
    const { page, close } = await openConsole(lab, ['--lab', lab.plan.name], screen)
    try {
      await go(page, '#lab')
      const owner = page.locator('.machine', { hasText: 'the client sends to it' })
      await owner.getByRole('button', { name: 'Kill' }).click()
      await page.getByRole('button', { name: 'Go on' }).waitFor() // the drawing stands still
      await page.locator('main [aria-busy=false]').waitFor() // the figures are final
      await shoot(page, 'failover')
    } finally {
      await close()
    }
  } finally {
    requests.close()
    await lab.close()
  }
}

await onGenerated(SMALL, page => shoot(page, 'console'))
await onGenerated(LARGE, async page => {
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.getByRole('region', { name: 'Network' }).evaluate(card => card.scrollIntoView())
  await shoot(page, 'console-large')
})
await shootFailover()
