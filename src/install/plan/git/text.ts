/** The answer for an installation that this command may not change: what to put into Git, and what that would harm. */
import { MAX_PAUSE_MS } from '../../../core/announcement/index.ts'
import { linesFor, shellLine } from '../../command-lines.ts'
import { type Finding, formatFinding, isError } from '../../finding.ts'
import { type DeployedImages, IMAGES, NO_REGISTRY, UNKNOWN_REGISTRY, UNKNOWN_TAG } from '../../images.ts'
import { isSameObject, kubectlNameOf } from '../../objects.ts'
import type { Request } from '../../request.ts'
import { hasOurPods } from '../../running.ts'
import { needsRegistry } from '../checks.ts'
import { chooseImages } from '../delivery.ts'
import { managerOf } from '../managers.ts'
import { misfitOf } from '../manifests.ts'
import { hasValuesOfRelease, type Observation, type Tool } from '../observation.ts'
import { changeLines, type Source, sourceOf } from './change-lines.ts'
import { adviceFor, forOperator } from './only-images.ts'
import type { GitProposal } from './proposal.ts'

type Paragraph = readonly string[]

/** Removing the entry is the usual way to replace it, and here that would be an outage. */
const WARNINGS: Readonly<Partial<Record<Tool, string>>> = {
  Talos: "Do not remove MetalLB's entry before the new one is there: Talos would delete its CRDs, and so all pools.",
  k0s: "Do not remove or rename MetalLB's entry: k0s would uninstall the release, which deletes all pools.",
}

const LEFT_OUT_WITH_ONLY_IMAGES =
  `That leaves out high availability: a failover takes ${MAX_PAUSE_MS / 1000} s, ` +
  "and a dead node's Pods get traffic for about 45 s."

export function textForGit(
  observation: Observation,
  request: Request,
  proposal: GitProposal & { readonly images: DeployedImages },
  findings: readonly Finding[],
): string {
  const { manager, change, images } = proposal
  const running = observation.situation.running!
  const source = sourceOf(request, images)
  const isOnlyMarked = manager.tool !== 'parent chart' && managerOf(running, observation.situation.state.others)
  const paragraphs = [
    [
      `${manager.reason}, so this command leaves it alone.`,
      ...(isOnlyMarked ? ['If that is no longer so, add --skip-check manager'] : []),
    ],
    change ? publishing(request, source) : [],
    findings.map(formatFinding),
    cautions(observation, request, proposal, findings),
    ...(change ? changeLines(observation, request, { manager, change, source }) : []),
    ...(hasOurPods(running) && change ? [] : onlyImages(observation, request, proposal)),
    afterwards(observation, request, proposal),
  ]
  return paragraphs
    .filter(lines => lines.length > 0)
    .map(lines => lines.join('\n'))
    .join('\n\n')
}

function cautions(
  { situation }: Observation,
  { product }: Request,
  { manager, change }: GitProposal,
  findings: readonly Finding[],
): Paragraph {
  const { tool } = manager
  const lines: string[] = []
  if (findings.some(isError)) lines.push('Change nothing until these errors are gone.')
  if (change?.way === 'helm' && !hasValuesOfRelease(situation))
    lines.push('Your values could not be read, so the checks have used what the running Pods show of them.')
  if (change === undefined && tool !== 'operator')
    lines.push(`Our manifests cannot replace yours, because ${misfitOf(product, situation.running!)}.`)
  if (tool && WARNINGS[tool]) lines.push(WARNINGS[tool])
  return lines
}

/** A tool takes the chart and the images from a registry. */
function publishing({ source: { kind }, product, options }: Request, { registry, original }: Source): Paragraph {
  if (kind === 'release') return []
  if (kind === 'registry')
    return [`The lines below expect a release in ${registry}: its images, and its chart as charts/metallb.`]
  const names = [...IMAGES, 'charts/metallb'].map(name => `${name}:${product.version}`)
  const commands = original
    ? names.map(name => ['skopeo', 'copy', '--all', `docker://${original}/${name}`, `docker://${registry}/${name}`])
    : [['npm', 'run', 'release', '--', '--registry', registry, ...(options.isPlainHttp ? ['--plain-http'] : [])]]
  return [
    `First publish the images and the chart to a registry of yours${original ? '' : ', from a clone of this project'}:`,
    ...commands.map(words => `  ${shellLine(words)}`),
    ...(registry === UNKNOWN_REGISTRY ? [`Write its HOST/PATH for ${UNKNOWN_REGISTRY}, there and below.`] : []),
  ]
}

function onlyImages({ situation }: Observation, request: Request, { manager, change }: GitProposal): Paragraph[] {
  const delivery = chooseImages(situation, request)
  const placeholder = situation.state.nodes.some(needsRegistry) ? UNKNOWN_REGISTRY : undefined
  const registry = delivery.images.registry ?? placeholder
  const isPulled = delivery.method === 'pull'
  const images = { registry: registry ?? NO_REGISTRY, tag: isPulled ? delivery.images.tag : UNKNOWN_TAG }
  const args = ['--images-only', ...(registry ? ['--registry', registry] : [])]
  const importing = isPulled
    ? []
    : [
        `First run: ${linesFor(request, situation.place).install(args)}`,
        `It prints the ${UNKNOWN_TAG} for the lines below.`,
      ]
  if (manager.tool === 'operator') return [[...importing, 'Put this into Git:'], forOperator(images)]

  const { remarks, yaml } = adviceFor(situation.running!, images, manager.tool)
  const intro = `${change ? 'The second way replaces' : 'You can replace'} only the images.`
  const leftOut = hasOurPods(situation.running!) ? [] : [LEFT_OUT_WITH_ONLY_IMAGES]
  return [[intro, ...leftOut, ...importing, ...remarks], yaml]
}

function afterwards({ situation, trial }: Observation, request: Request, { change }: GitProposal): Paragraph {
  const lines = linesFor(request, situation.place)
  const { main, workloads } = situation.running!
  const laterArgs = change?.availability.laterArgs ?? []
  // Helm deletes what a release no longer has. Other tools do that only if they prune.
  const added = trial.objects
    .filter(object => object.kind === 'DaemonSet' && !workloads.some(live => isSameObject(live, object)))
    .map(kubectlNameOf)
  const mayBeLeft = situation.release === undefined && added.length > 0
  return [
    ...(laterArgs.length > 0
      ? ['To get the lines for high availability later:', `  ${lines.install(['--switch', ...laterArgs])}`]
      : []),
    'To check it, once the change is applied:',
    `  ${lines.of('kubectl', ['rollout', 'status', kubectlNameOf(main)])}`,
    `  ${lines.of('metallbctl', ['status', '--wait'])}`,
    `To undo it, revert the change.${mayBeLeft ? ' If your tool does not prune, then also run:' : ''}`,
    ...(mayBeLeft ? [`  ${lines.of('kubectl', ['delete', '--ignore-not-found', ...added])}`] : []),
  ]
}
