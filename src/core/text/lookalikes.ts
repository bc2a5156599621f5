/**
 * Finds characters that look like plain ones, but come from word processors or web pages and are invalid in YAML,
 * addresses and names.
 */

const LOOKALIKES: Readonly<Record<string, readonly [name: string, instead: string]>> = {
  '\u00a0': ['a no-break space', 'a space'],
  '\u202f': ['a narrow no-break space', 'a space'],
  '\u2007': ['a figure space', 'a space'],
  '\u3000': ['an ideographic space', 'a space'],
  '\u200b': ['a zero-width space', 'nothing'],
  '\u2060': ['a word joiner', 'nothing'],
  '\ufeff': ['a byte-order mark', 'nothing'],
  '\u00ad': ['a soft hyphen', 'nothing'],
  '\u2010': ['a typographic hyphen', '"-"'],
  '\u2011': ['a no-break hyphen', '"-"'],
  '\u2012': ['a figure dash', '"-"'],
  '\u2013': ['an en dash', '"-"'],
  '\u2014': ['an em dash', '"-"'],
  '\u2212': ['a minus sign', '"-"'],
  '\u2018': ['a typographic quote', "' or nothing"],
  '\u2019': ['a typographic quote', "' or nothing"],
  '\u201c': ['a typographic quote', '" or nothing'],
  '\u201d': ['a typographic quote', '" or nothing'],
  '\u201e': ['a typographic quote', '" or nothing'],
  '\uff0c': ['a full-width comma', '","'],
  '\uff0e': ['a full-width full stop', '"."'],
  '\uff0f': ['a full-width slash', '"/"'],
  '\uff1a': ['a full-width colon', '":"'],
}

const ANY = new RegExp(`[${Object.keys(LOOKALIKES).join('')}]`, 'u')

/** The position of the first one, from 0, and what to write instead. Undefined if there is none. */
export function findLookalike(text: string): { at: number; advice: string } | undefined {
  const at = text.search(ANY)
  if (at < 0) return undefined
  const [name, instead] = LOOKALIKES[text[at]!]!
  const code = text.charCodeAt(at).toString(16).toUpperCase().padStart(4, '0')
  return { at, advice: `character ${at + 1} is ${name} (U+${code}): write ${instead}` }
}
