/** The page of `metallbctl ui` in a real browser, with a real cluster behind it. */
import assert from 'node:assert/strict'
import { request } from 'node:http'
import { after, before, describe, test } from 'node:test'
import { answerRequest } from '../../src/apps/cli/lab/requests.ts'
import { type Lab, serveRequests, startLab } from '../../src/lab/index.ts'
import { BIRD, Bird } from '../interop/bird.ts'
import { whyNotInstalled } from '../skip.ts'
import { BGP_GUIDE, birdConfig } from './bgp-router.ts'
import { accessibilityProblems, type Opened, openConsole, TIMEOUT_MS } from './browser.ts'
import { eventually } from './eventually.ts'
import { serveDemo, serviceYaml, whyNoLab } from './harness.ts'

const BIG_POOLS = `
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata:
  name: big
  namespace: metallb-system
  annotations:
    metallb.io/quarantine: 1h
    metallb.io/reservations: '[{ "addresses": ["198.18.7.7/32"], "note": "printer" }]'
spec: { addresses: [198.18.0.0/16, '2001:db8::/64'], autoAssign: false }
---`

describe('metallbctl ui', { skip: whyNoLab() ?? whyNotInstalled('chromium', BIRD) ?? false }, () => {
  let lab: Lab
  let opened: Opened
  let bird: Bird
  let faults: { close(): void }
  let address: string
  const requests: string[] = []
  const errors: string[] = []

  before(async () => {
    lab = await startLab({ name: 'console-page', notReadyAfterMs: 1000 })
    ;({ address } = await serveDemo(lab))
    faults = await serveRequests(lab.dir, request => answerRequest(lab, request))
    opened = await openConsole(lab, ['--lab', lab.plan.name], { reducedMotion: 'reduce' })
    opened.page.on('request', one => void requests.push(one.url()))
    opened.page.on('pageerror', error => void errors.push(error.message))
    opened.page.on('console', one => {
      const isProbe = one.location().url.includes('/try?') // its test repeats a probe that fails
      if (one.type() === 'error' && !isProbe) errors.push(one.text())
    })
  })
  after(async () => {
    await opened?.close()
    faults?.close()
    await bird?.stop()
    await lab?.close()
  })

  const go = (place: string) => opened.page.goto(new URL(place, opened.page.url()).href)
  /** Waits for an element with the text. There may be several: an address has two owners for a moment when it moves. */
  const see = (selector: string, hasText: string | RegExp) =>
    opened.page.locator(selector, { hasText }).first().waitFor()
  const button = (name: string | RegExp) => opened.page.getByRole('button', { name })

  async function isAccessible(): Promise<void> {
    for (const colorScheme of ['dark', 'light'] as const) {
      await opened.page.emulateMedia({ colorScheme })
      await eventually(async () => assert.deepEqual(await accessibilityProblems(opened.page), []))
    }
  }

  test('a Service appears at the node that answers for it, without a reload', async () => {
    const { page } = opened
    await see('.node', address)
    await lab.apply(serviceYaml('shop', 'web'))
    await page.getByRole('link', { name: /shop/ }).first().waitFor()
    await page
      .getByText(/got 192\.168\.10\.\d+ from pool lan/)
      .first()
      .waitFor()
  })

  test('its path names pool, advertisement, node and endpoints, and the nodes can try it', async () => {
    const { page } = opened
    await go('#services/default/web')
    for (const text of [address, 'L2Advertisement lan', 'clients on the network', /10\.244\.\d\.\d on node\d/])
      await page.locator('.path').getByText(text).first().waitFor()
    // The probes of the nodes time out on a busy machine.
    await eventually(async () => {
      await Promise.all([page.waitForResponse(/\/try\?/), button('Try it from the nodes').click()])
      await page
        .locator('.path li', { hasText: 'Network' })
        .getByText('works', { exact: true })
        .waitFor({ timeout: 3000 })
    })
    await isAccessible()
  })

  test('a button kills its node: the lanes show the failover, the address moves, and it is read aloud', async () => {
    const { page } = opened
    await go('#lab')
    await page.getByRole('combobox').selectOption('default/web')
    await see('.node', 'the client sends to it')
    const owner = await lab.waitFor(() => lab.owner(address), 'an owner')
    await button(`Kill: ${owner}`).click()
    await button('Go on').waitFor()
    await see('output', `${owner} is dead`)
    await see('[aria-live]', new RegExp(`kill ${owner}: .*without an answer is [1-9]`))
    await see(`.node:not(:has-text("${owner}"))`, 'the client sends to it')
    await isAccessible()
    await go('#cluster')
    await see('.node.broken', owner)
    await see(`.node:not(:has-text("${owner}"))`, address)
    await see('.unseen[aria-live]', /node\d/)
    await isAccessible()
    await go('#timeline')
    await see('.entries li', new RegExp(`${address} moved from|${owner} no longer answers for ${address}`))
    await go('#lab')
    await button('Heal everything').click()
    await page.locator('output', { hasText: /[^…]$/ }).waitFor()
    assert.deepEqual(lab.faultsOf(owner), [])
  })

  test('a file with a change shows who would get another address, and is not applied', async () => {
    await go('#plan')
    const change = serviceYaml('web', 'web', 'loadBalancerIP: 192.168.10.240')
    const file = { name: 'web.yaml', mimeType: 'text/yaml', buffer: Buffer.from(change) }
    await opened.page.getByLabel('or open files').setInputFiles(file)
    await see('tr', new RegExp(`default/web.*${address}192.168.10.240`))
    await isAccessible()
    assert.doesNotMatch((await lab.kubectl(['get', 'service', 'web', '-o', 'yaml'])).stdout, /192\.168\.10\.240/)
  })

  test('the keyboard opens the blocks of a /16 that have used, quarantined or reserved addresses', async () => {
    const { page } = opened
    await go('#pools')
    await lab.apply(BIG_POOLS + serviceYaml('brief', 'web', 'loadBalancerIP: 198.18.3.3'))
    await button('198.18.3.0/24: 1 address used').press('Enter')
    await page.getByRole('link', { name: '198.18.3.3: default/brief' }).waitFor()
    await lab.kubectl(['delete', 'service', 'brief'])
    await page.getByRole('img', { name: '198.18.3.3: in quarantine' }).waitFor()
    for (const key of ['Tab', 'Enter']) await page.keyboard.press(key) // back to the /16
    await button(/198.18.3.0\/24.* 1 in quarantine/).waitFor()
    await isAccessible()
    await button(/198.18.7.0\/24.* reserved/).press('Enter')
    await page.getByRole('img', { name: /198.18.7.7: .*printer/ }).waitFor()
  })

  test('BGP sessions show their prefixes, and why the router closed one', async () => {
    bird = new Bird({ netns: lab.router.netns, config: birdConfig(lab).replaceAll('bfd on', 'bfd off') })
    await bird.start()
    const config = BGP_GUIDE.replace(/ {2}(holdTime|bfdProfile).*\n/g, '')
    await lab.apply(config + serviceYaml('routed', 'web', 'loadBalancerIP: 203.0.113.1'))
    await go('#bgp')
    await see('tr', /node2.*established.*1 prefix/i)
    await bird.ask('disable', 'node2')
    await see('tr:has(.session.down)', /node2.*shutdown/i)
    await isAccessible()
    await go('#timeline')
    await see('.entries li', 'node2 – tor the BGP session is down')
    await go('#cluster')
    await see('.node', '0 of 1 BGP session up')
    await isAccessible()
    await lab.kubectl(['delete', '-n', 'metallb-system', 'bgppeer', 'tor'])
    await opened.page.locator('.nodes', { hasNotText: 'BGP session' }).waitFor()
  })

  test('a refused Service shows the reason, and markup in it stays text', async () => {
    const { page } = opened
    await go('#cluster')
    const asked = '<img src=x onerror=alert(1)>'
    await lab.apply(
      serviceYaml('far', 'web').replace(
        'name: far',
        `name: far, annotations: { metallb.io/loadBalancerIPs: "${asked}" }`,
      ),
    )
    const row = page.locator('section', { hasText: 'Out of reach' }).locator('li', { hasText: 'default/far' })
    await row.getByText(asked).waitFor()
    assert.equal(await page.locator('img').count(), 0)
    await row.getByRole('link').click()
    await page.locator('.path .fail', { hasText: 'Pool' }).getByText(asked).first().waitFor()
    await isAccessible()
  })

  test('a refused pool shows the reason', async () => {
    const { page } = opened
    await go('#cluster')
    // They would refuse it before anybody sees it.
    await lab.kubectl(['delete', 'validatingwebhookconfiguration', '--all'])
    await lab.apply(`
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: { name: twice, namespace: metallb-system }
spec: { addresses: [${address}/32] }`)
    const banner = page.locator('.banner', { hasText: 'configuration is not valid' }).first()
    await see('.banner', /twice.*overlaps/)
    await lab.kubectl(['delete', '-n', 'metallb-system', 'ipaddresspool', 'twice'])
    await banner.waitFor({ state: 'detached' })
  })

  test('every view has names, roles and enough contrast, in light and dark', async () => {
    const { page } = opened
    for (const link of await page.getByRole('navigation').getByRole('link').all()) {
      await link.press('Enter')
      await link.and(page.locator('[aria-current]')).waitFor()
      await isAccessible()
    }
  })

  test('nothing but this server is asked, and only the browser with the cookie gets an answer', async () => {
    const { page, nextAddress, browser } = opened
    const { host, origin } = new URL(page.url())
    assert.ok(requests.length > 0)
    assert.deepEqual(
      requests.filter(url => !url.startsWith(origin) && !url.startsWith('data:')),
      [],
    )
    assert.deepEqual(errors, [])
    const stranger = await (await browser.newContext()).newPage()
    stranger.setDefaultTimeout(TIMEOUT_MS)
    assert.equal((await stranger.goto(page.url()))?.status(), 403)
    assert.equal((await stranger.goto(nextAddress()))?.status(), 200)
    const { port, pathname } = new URL(page.url())
    const rebound = await new Promise(resolve =>
      request({ host: '127.0.0.1', port, path: pathname, headers: { host: `example.com:${port}` } }, ({ statusCode }) =>
        resolve(statusCode),
      ).end(),
    )
    assert.equal(rebound, 403, host)
  })
})
