/**
 * Finds what people with a screen reader, a keyboard or weak eyes would miss (WCAG 2.2, level AA). It runs inside of
 * the page, so it uses nothing from outside of itself.
 */
export function accessibilityProblems(): string[] {
  const all = [...document.querySelectorAll<HTMLElement>('body *')].filter(one => one.checkVisibility())
  const describe = (one: Element) =>
    `${one.tagName.toLowerCase()}.${one.className} "${one.textContent?.trim().slice(0, 40)}"`
  const problems: string[] = []
  const check = (found: readonly Element[], what: string) =>
    problems.push(...found.map(one => `${what}: ${describe(one)}`))

  const nameOf = (one: HTMLElement) =>
    one.textContent?.trim() ||
    one.ariaLabel ||
    (one instanceof HTMLInputElement && [...(one.labels ?? [])].map(label => label.textContent).join('')) ||
    (one instanceof HTMLTextAreaElement && [...one.labels].map(label => label.textContent).join(''))
  check(
    all.filter(one => one.matches('a[href], button, input, textarea, select, summary') && !nameOf(one)),
    'has no name',
  )
  check(
    all.filter(
      one => one.matches('[aria-labelledby]') && !document.getElementById(one.getAttribute('aria-labelledby')!),
    ),
    'is named by nothing',
  )
  check(
    all.filter(one => one.tabIndex > 0),
    'is out of order for the keyboard',
  )
  check(
    all.filter(one => one.matches('svg, img, canvas') && !one.matches('[aria-hidden], [aria-label], [alt]')),
    'has no equivalent in text',
  )
  check(
    all.filter(one => one.matches('th:not([scope])')),
    'belongs to no row or column',
  )
  const levels = all.filter(one => one.matches('h1, h2, h3, h4')).map(one => Number(one.tagName[1]))
  if (levels[0] !== 1 || levels.some((level, index) => index > 0 && level > levels[index - 1]! + 1))
    problems.push(`headings skip a level: ${levels.join(' ')}`)

  /** `rgb(31, 98, 179)`, or `color(srgb 0.12 0.38 0.7)` where colours are mixed. */
  const channels = (colour: string) => {
    const numbers = (colour.match(/[\d.]+/g) ?? []).map(Number)
    return colour.startsWith('color(') ? numbers.map((value, index) => (index < 3 ? value * 255 : value)) : numbers
  }
  const backgroundOf = (one: Element | null): number[] => {
    if (one === null) return [255, 255, 255]
    const [red, green, blue, alpha = 1] = channels(getComputedStyle(one).backgroundColor)
    return alpha === 0 ? backgroundOf(one.parentElement) : [red!, green!, blue!]
  }
  const luminance = (colour: readonly number[]) => {
    const [red, green, blue] = colour.map(value => {
      const share = value / 255
      return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4
    })
    return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue!
  }
  const contrastOf = (one: Element) => {
    const pair = [channels(getComputedStyle(one).color), backgroundOf(one)].map(luminance)
    return (Math.max(...pair) + 0.05) / (Math.min(...pair) + 0.05)
  }
  const hasText = (one: Element) =>
    [...one.childNodes].some(({ nodeType, data }: Node & { data?: string }) => nodeType === 3 && data?.trim())
  check(
    all.filter(one => hasText(one) && !one.matches(':disabled, option') && contrastOf(one) < 4.5),
    'can hardly be read',
  )
  return problems
}
