/** The common setup of tests with one router. */
import { after, before, describe, type TestContext } from 'node:test'
import { must, waitFor } from '../../src/lab/index.ts'
import { enterFreshNetwork } from '../framework/lab/fresh-network.ts'
import { BIRD, birdRouter } from '../framework/routers/bird.ts'
import { BGPD, frrRouter } from '../framework/routers/frr.ts'
import { RELEASES } from '../framework/routers/frr-releases.ts'
import { GOBGPD, GoBgp } from '../framework/routers/gobgp.ts'
import { OPENBGPD } from '../framework/routers/openbgpd.ts'
import { linkTo, type Router, type RouterConfig, unlink } from '../framework/routers/router.ts'
import { whyNoRoot, whyNotInstalled } from '../framework/skip.ts'
import { BgpSpeaker, type SpeakerOptions } from './speaker.ts'

type NamedRouter = [name: string, make: (config: RouterConfig) => Router]

export const ROUTERS: NamedRouter[] = [
  ['FRR', frrRouter],
  ['BIRD', birdRouter],
  ['GoBGP', config => new GoBgp(config)],
]

/** The releases of FRR differ: 10.3 opens no single-hop BGP session before BFD is up. */
export const BFD_ROUTERS: NamedRouter[] = [
  ...RELEASES.map(([name, root]): NamedRouter => [name, config => frrRouter(config, root)]),
  ['BIRD', birdRouter],
]

/** Runs the tests in a network namespace of their own, with a link to a router in the namespace `netns`. */
export function besideRouter(what: string, netns: string, scenarios: () => void): void {
  describe(what, { skip: whyNoBgp() ?? false }, () => {
    before(async () => {
      enterFreshNetwork()
      await linkTo(netns)
    })
    after(() => unlink(netns))
    scenarios()
  })
}

/** A router in another AS, over IPv4. */
export function plain(netns: string): RouterConfig {
  return { netns, over: 'ipv4', ourAsn: 64500, asn: 64501 }
}

/** Starts the router and a speaker, and stops them after the test. */
export async function running<R extends Router>(
  t: { after: (end: () => Promise<void>) => void },
  router: R,
  options: SpeakerOptions = {},
) {
  const speaker = new BgpSpeaker(options)
  t.after(async () => {
    await speaker.protocol.stop()
    await router.stop()
  })
  await router.start()
  return { router, speaker }
}

/** Waits until the router has exactly these prefixes. */
export async function has(router: Router, family: 'ipv4' | 'ipv6', expected: readonly string[]): Promise<void> {
  const same = async () => (await router.prefixes(family)).sort().join() === [...expected].sort().join()
  await waitFor(same, `the ${family} table to be [${expected}]`)
}

/** Adds these chains of nftables on our side, until the returned function is called or the test ends. */
export async function dropPackets(
  t: TestContext,
  family: 'ip' | 'inet',
  chains: string,
): Promise<() => Promise<unknown>> {
  const table = `table ${family} dropping`
  await must(['nft', '-f', '-'], { input: `${table} { ${chains} }\n` })
  const stop = () => must(['nft', `add ${table}; delete ${table}`])
  t.after(stop)
  return stop
}

/** The reason to skip tests with routers, or undefined. */
export function whyNoBgp(): string | undefined {
  return whyNoRoot() ?? whyNotInstalled(BGPD, BIRD, GOBGPD, OPENBGPD)
}
