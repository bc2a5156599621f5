/** Every view of the page, for three sizes of cluster, on a phone and on a desktop, in light and dark. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import type { Browser, Page } from 'playwright-core'
import {
  accessibilityFaults,
  go,
  launchBrowser,
  layoutFaults,
  NARROW,
  openPage,
  WIDE,
} from '../../framework/console/browser.ts'
import { type GeneratedCluster, LARGE, SIZES, serviceObjects } from '../../framework/console/generated-cluster.ts'
import { type GeneratedConsole, serveGenerated } from '../../framework/console/generated-console.ts'
import { whyNotInstalled } from '../../framework/skip.ts'
import { resourceYaml } from '../../framework/workloads/index.ts'

function placesOf({ services, down }: GeneratedCluster): string[] {
  const broken = services.find(({ nodes }) => nodes.length === 0)!
  return [
    ...['#cluster', '#services', '#services?sort=-Address&q=198.18.200', '#nodes', '#pools', '#bgp', '#timeline'],
    '#failover?sort=-Outage',
    ...[broken, services[0]!, ...services.slice(-2)].map(({ key }) => `#services/${key}`),
    `#nodes/${down!.node}`,
    `#bgp/${down!.router}`,
    '#pools/lan',
    '#pools/public?address=2001:db8:aaaa:bbbb:cccc:dddd:eeee:ffff',
    '#nodes/unheard-of',
  ]
}

/** It takes the advertisement from one pool. */
const CHANGE = resourceYaml('L2Advertisement', 'lan', 'ipAddressPools: [public]')

for (const [size, cluster] of Object.entries(SIZES))
  describe(`the page with ${size}`, { skip: whyNotInstalled('chromium') ?? false }, () => {
    let browser: Browser
    let server: GeneratedConsole
    let page: Page

    before(async () => {
      browser = await launchBrowser()
      server = await serveGenerated(cluster)
      page = await openPage(browser, server.address())
      await page.getByText('connection refused').first().waitFor() // the speakers have answered
      // The timeline needs an entry.
      server.put(...serviceObjects({ key: 'shop/new', addresses: [], nodes: [], asksFor: '192.0.2.8' }))
    })
    after(async () => {
      await browser?.close()
      await server?.close()
    })

    async function check(): Promise<void> {
      for (const viewport of [NARROW, WIDE]) {
        await page.setViewportSize(viewport)
        assert.deepEqual([...(await layoutFaults(page)), ...(await accessibilityFaults(page))], [])
      }
    }

    for (const place of placesOf(cluster))
      test(`${place} is legible and accessible`, async () => {
        await go(page, place)
        await check()
      })

    test('text that is cut off or overlaps would be noticed', async () => {
      await go(page, '#pools')
      await page.evaluate(
        `document.querySelector('h1').style.cssText = 'width: 20px; overflow: hidden; white-space: pre'`,
      )
      assert.deepEqual(await layoutFaults(page), ['leaves its box: Pools'])
      await page.evaluate(`document.querySelector('h1').style.cssText = 'translate: 0 24px'`)
      assert.match((await layoutFaults(page)).join(), /overlap: Pools and The addresses/)
      await go(page, '#nodes')
    })

    test('the menu and the results of a search are legible and accessible', async () => {
      await page.setViewportSize(NARROW)
      await page.getByRole('button', { name: 'Menu' }).click()
      await page.getByRole('combobox').fill('a')
      await page.getByRole('option').first().waitFor()
      await check()
      await page.keyboard.press('Escape')
    })

    // A plan weighs every Service on every node, which takes minutes with the largest cluster.
    if (cluster === LARGE) return
    test('so is the preview of a change', async () => {
      await page.getByRole('link', { name: 'Try a change' }).click()
      await page.getByRole('textbox').fill(CHANGE)
      await page.getByRole('button', { name: 'Show what would change' }).click()
      await page.getByText('Loses').first().waitFor()
      await check()
    })
  })
