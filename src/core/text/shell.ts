/** Quotes the words of a command that the user may paste. */

export type Shell = 'sh' | 'powershell'

export function shellWord(word: string, shell: Shell): string {
  if (shell === 'sh') return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
  if (/^[\w+=:./-]+$/.test(word)) return word
  // Double quotes also work in cmd and in Git Bash, so they are used unless a shell would change the text inside them.
  return /["$`%]|\\$/.test(word) ? `'${word.replaceAll("'", "''")}'` : `"${word}"`
}
