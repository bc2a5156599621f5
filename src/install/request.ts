/** What a run starts from: what the user asks for, and what this build of metallbctl carries. */
import type { SecretResource } from '../api/index.ts'
import type { Entries, Settings } from '../control/configure/index.ts'
import type { KubeObject } from '../core/kubernetes/object.ts'
import type { Shell } from '../core/text/shell.ts'
import type { Clock, ClusterPrograms, LocalImages, Registries, Terminal } from '../ports/index.ts'
import type { ImageSource } from './images.ts'
import type { Options } from './options.ts'

export interface Request {
  readonly options: Options
  readonly source: ImageSource
  readonly invocation: Invocation
  readonly product: Product
}

/** How the user has started this run. */
export interface Invocation {
  /** Such as `kubectl metallb`. */
  readonly metallbctl: string
  /** Such as `kubectl metallb install`, or `npm run deploy --`. */
  readonly install: string
  readonly context: string
  /** The KUBECONFIG that the user's own commands need. Undefined if they find the same files without it. */
  readonly kubeconfig: string | undefined
  /** By default sh. */
  readonly shell?: Shell
}

export interface Product {
  readonly version: string
  /** Where this release was published. Undefined for the build of a clone. */
  readonly registry: string | undefined
  /** The chart, as printed commands name it. */
  readonly chart: string
  /** The objects of a file in deploy/all-in-one. Each call returns new ones, so the caller may change them. */
  manifests(flavour: string): KubeObject[]
  /** The shell script that finds and runs the ctr of a node. */
  readonly ctrScript: string
  /** The chart's Job reads its flags and its Secret with these functions. */
  readonly job: {
    settingsOf(args: readonly string[]): Settings
    entriesIn(secret: SecretResource): Entries
  }
}

/** The ports. The plan gets none of them. */
export interface Host {
  readonly programs: ClusterPrograms
  /** Undefined if a registry has the images. */
  readonly images: LocalImages | undefined
  readonly registries: Registries
  readonly terminal: Terminal
  readonly clock: Clock
  /** Writes into the folder in which the user has started the command. */
  writeFile(name: string, text: string): void
  /** SHA-256, by which the speakers elect a node. */
  hash(text: string): Uint8Array
}
