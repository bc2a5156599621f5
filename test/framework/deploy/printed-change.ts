/** Reads the lines that `metallbctl install` prints for an installation that a tool manages. */
import assert from 'node:assert/strict'

/** The YAML documents in the paragraph after the one that has these words. */
function documentsAfter(words: string, output: string): string[] {
  const paragraphs = output.split('\n\n')
  const index = paragraphs.findIndex(paragraph => paragraph.includes(words))
  assert.notEqual(index, -1, output)
  return `${paragraphs[index + 1]}\n`.split(/^---\n/m)
}

/** Those for our chart or manifests. */
export const printedChange = (output: string): string[] => documentsAfter('merge these lines', output)

/** Those that replace only the images. */
export const printedImages = (output: string): string[] => documentsAfter('only the images.', output)
