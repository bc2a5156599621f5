// Makes the pictures of docs/images from a lab: npm run screenshots
import { mkdirSync } from 'node:fs'
import { answerRequest } from '../src/apps/cli/lab/requests.ts'
import { serveRequests, startLab } from '../src/lab/index.ts'
import { openConsole } from '../test/e2e/browser.ts'
import { serveDemo, serviceYaml } from '../test/e2e/harness.ts'

const name = 'screenshots'
const lab = await startLab({ name, log: console.log })
const requests = await serveRequests(lab.dir, request => answerRequest(lab, request))
try {
  await serveDemo(lab)
  await lab.apply(['api', 'mail', 'shop'].map(service => serviceYaml(service, 'web')).join('\n'))
  await lab.apply(serviceYaml('old', 'web', 'loadBalancerIP: 192.0.2.7'))
  const { page, close } = await openConsole(lab, ['--lab', name], { viewport: { width: 1000, height: 480 } })
  const shoot = (file: string) => page.screenshot({ path: `docs/images/${file}.png` })
  const go = (place: string) => page.goto(new URL(place, page.url()).href)
  mkdirSync('docs/images', { recursive: true })

  await page.getByText('192.0.2.7').waitFor()
  await page.locator('.addresses li').nth(3).waitFor()
  await shoot('console')

  await page.setViewportSize({ width: 1000, height: 720 })
  await go('#lab')
  const owner = page.locator('.node', { hasText: 'the client sends to it' })
  await page.getByRole('button', { name: `Kill: ${await owner.locator('h3').textContent()}` }).click()
  await page.getByRole('button', { name: 'Go on' }).waitFor() // the drawing stands still
  await shoot('failover')
  await close()
} finally {
  requests.close()
  await lab.close()
}
