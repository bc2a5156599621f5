import type { DocumentOptions } from 'yaml'

/** Parses a YAML document. JSON is YAML too, and is read without the library, which would stay in memory. */
export async function parseYaml(text: string, options?: DocumentOptions): Promise<unknown> {
  try {
    return JSON.parse(text)
  } catch {
    // `default` is needed because in a bundle a CommonJS module has no named exports.
    return (await import('yaml')).default.parse(text, options)
  }
}
