/** Runs in the browser. Finds text that is cut off, leaves its box, overlaps other text, or splits an address. */

/** Pixels that rounding may cost. */
const SLACK = 1
const ADDRESS = /\d+(\.\d+){3}|[\da-f]+(:[\da-f]*){2,}[\da-f]/g

interface Line {
  readonly text: Text
  readonly box: DOMRect
}

export function layoutFaults(): string[] {
  const texts = visibleTexts()
  const lines = texts.flatMap(text => boxesOf(text, 0, text.length).map(box => ({ text, box })))
  const { scrollWidth, clientWidth } = document.documentElement
  return [
    ...(lines.length === 0 ? ['the page has no text'] : []),
    ...(scrollWidth > clientWidth ? [`the page is ${scrollWidth} px wide`] : []),
    ...lines.filter(leavesItsBox).map(({ text }) => `leaves its box: ${text.data}`),
    ...overlaps(lines),
    ...texts.flatMap(splitAddresses),
  ]
}

function visibleTexts(): Text[] {
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
  const texts: Text[] = []
  while (walker.nextNode()) texts.push(walker.currentNode as Text)
  return texts.filter(({ data, parentElement }) => data.trim() !== '' && !parentElement!.closest('.unseen'))
}

/** One for each line. */
function boxesOf(text: Text, from: number, to: number): DOMRect[] {
  const range = new Range()
  range.setStart(text, from)
  range.setEnd(text, to)
  return [...range.getClientRects()].filter(({ width }) => width > SLACK)
}

/** Text must lie within every block around it. That finds both what is clipped and what spills over. */
function leavesItsBox({ text, box }: Line): boolean {
  for (let element = text.parentElement; element !== null; element = element.parentElement) {
    const { display, position } = getComputedStyle(element)
    if (display === 'inline') continue
    const { left, right, top, bottom } = element.getBoundingClientRect()
    if (box.left < left - SLACK || box.right > right + SLACK) return true
    if (box.top < top - SLACK || box.bottom > bottom + SLACK) return true
    if (position === 'absolute') break // the results of a search float above the page
  }
  return false
}

function overlaps(lines: readonly Line[]): string[] {
  // The page scrolls behind its top bar, and the results of a search float above both.
  const layerOf = ({ text }: Line) => text.parentElement!.closest('.results, .top')
  const meet = ({ box: a }: Line, { box: b }: Line) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > SLACK &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > SLACK
  return lines.flatMap((one, index) =>
    lines
      .slice(index + 1)
      .filter(other => meet(one, other) && layerOf(one) === layerOf(other))
      .map(other => `overlap: ${one.text.data} and ${other.text.data}`),
  )
}

function splitAddresses(text: Text): string[] {
  return [...text.data.matchAll(ADDRESS)]
    .filter(({ index, 0: address }) => boxesOf(text, index, index + address.length).length > 1)
    .map(([address]) => `split over two lines: ${address}`)
}
