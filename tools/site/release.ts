/** The pages are written for a clone, which has no images. The site of a release names what that release offers. */
import { VERSION } from '../manifests/version.ts'

export interface Release {
  readonly registry: string
  /** Where its files are. */
  readonly url: string
}

/** What is replaced, and by what. */
type Rewrite = readonly [pattern: RegExp, replacement: string]

/** Undefined unless the site is built for a release. */
export function releaseIn({ SITE_REGISTRY, SITE_URL }: NodeJS.ProcessEnv): Release | undefined {
  if (!SITE_REGISTRY && !SITE_URL) return undefined
  if (!SITE_REGISTRY || !SITE_URL) throw new Error('the site of a release needs both SITE_REGISTRY and SITE_URL')
  return { registry: SITE_REGISTRY.replace(/\/+$/, ''), url: SITE_URL.replace(/\/+$/, '') }
}

/** The other pages tell how to build images and releases, with examples of the reader's own names. */
export const isForUsers = (page: string): boolean => page === 'README.md' || page.startsWith('docs/guide/')

/** In the order in which they apply. A test fails if one no longer finds its text. */
export function rewritesFor({ registry, url }: Release): Rewrite[] {
  const installPackage = `npm install --global --allow-remote=root ${url}/metallb-${VERSION}.tgz`
  const images = `\`${registry}/controller:${VERSION}\` and \`${registry}/speaker:${VERSION}\``
  return [
    [/^\**No release is published yet\b.*\n\n/gm, ''],
    // The README
    [/, builds the images, (and asks.*\n\n```sh\n)/g, `, $1${installPackage}\n`],
    // Steps that only a clone needs
    [/(?<=^## Images\n\n).*?(?=\n\n## )/gms, `The images of this release are ${images}, for amd64 and arm64.`],
    [/\[push the images\]\(install\.md#images\), and |push the new \[images\]\(install\.md#images\), and /g, ''],
    [/You need a clone of this project.*(\n\n.*\n.* --switch) --registry \S+/g, 'Run this:$1'],
    [/builds and pushes the images and the chart, (checks that a node can pull) them,/g, '$1 the images,'],
    [/pull the clone and run the same command\. With a release.*/g, 'run the same command of the new release.'],
    [/the chart that \[`npm run release`\].*/g, 'the chart of this release.'],
    [/npm install --global --allow-git=root "git\+file.*\n```\n\n.*/g, `${installPackage}\n\`\`\``],
    // Commands. The guide to installing shows those for a clone beside those for a release.
    [/(?<!^# Install\n[\s\S]*)npm run deploy -- /g, 'metallbctl install '],
    [/(?<=^helm \w+ metallb )deploy\/helm\/metallb/gm, `oci://${registry}/charts/metallb --version ${VERSION}`],
    [/^sed .*\n +deploy\/all-in-one\/(\S+) \| kubectl apply -f -/gm, `kubectl apply -f ${url}/$1`],
    // Names
    [/registry\.example\.com\/metallb-ts/g, registry],
    [/https:\/\/example\.com\/metallb-ts/g, url],
    [/\bVERSION\b/g, VERSION],
  ]
}

export function rewritten(page: string, text: string, release: Release): string {
  if (!isForUsers(page)) return text
  return rewritesFor(release).reduce((result, [pattern, replacement]) => result.replace(pattern, replacement), text)
}
